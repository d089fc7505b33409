/** States of the cluster for the page /ui (testing/ui-page.tsx). */
import type { ClusterPath } from '@proxpanel/contracts/health/paths';
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { answersWhileLost } from './answer-fixtures.ts';
import { arbiterAnswers, failoverReady } from './change-fixtures.ts';
import { history } from './event-fixtures.ts';
import { PROMOTION_ID } from './checklist-fixtures.ts';
import { goodPaths, pathEnd } from './figure-fixtures.ts';
import { agoIso, allowed, mainNode, secondaryNode } from './node-fixtures.ts';
import { cloningStatus, failedPhases, joiningStatus, mainAloneStatus } from './join-fixtures.ts';
import { divergedStatus, splitStatus } from './repair-fixtures.ts';
import { mainStatus, secondaryStatus, standaloneStatus, verdict } from './status-fixtures.ts';
import { changeOf, promotion, switchover } from './operation-fixtures.ts';

function pathsThat(state: ClusterPath['state'], main: boolean | null, secondary: boolean | null): ClusterPath[] {
  const heard = agoIso(41_000);
  return goodPaths().map((path) => ({
    ...path,
    state,
    main: pathEnd({ works: main, heard_at: heard, as_of: heard }),
    secondary: pathEnd({ works: secondary, heard_at: heard }),
  }));
}

const planned: ClusterStatus['promote'] = {
  ...allowed,
  node_id: 2,
  mode: 'switchover',
  warnings: [],
  confirm_name: null,
  loss_forecast: null,
};

const rehearsal: ClusterStatus['rehearsal'] = {
  at: agoIso(12 * 86_400_000),
  by: 'rania',
  ok: true,
  gap_ms: 320,
  total_ms: 410,
};

/** An emergency in which everything warns: the drawer is as long as it can be. */
const warned: ClusterStatus['promote'] = {
  allowed: true,
  reasons: [],
  node_id: 2,
  mode: 'emergency',
  confirm_name: 'DC1 Primary',
  warnings: [
    {
      code: 'main_silent',
      sentence:
        'Main does not answer: it is dead, or only the link to it is cut. If it still takes writes, there would be two mains.',
    },
    { code: 'loss_expected', sentence: '184 kB that main had written are missing here and would be lost.' },
  ],
  loss_forecast: {
    loss_bytes: 184_000,
    wait_bytes: 0,
    knowledge_age_ms: null,
    known_at: agoIso(41_000),
    sentence: `184 kB that main had written up to ${agoIso(41_000)} are missing here and would be lost.`,
  },
};

function ended(): ShownOperation {
  const outcome = '"DC2 Secondary" is the main server, and this one follows it.';
  return switchover(null, { outcome });
}

function rolledBack(): ShownOperation {
  const change = changeOf('two servers', 'grant');
  const detail = 'The candidate did not ask for the grant in time.';
  const steps = change.steps.map((step) =>
    step.name === 'grant' ? { ...step, state: 'failed' as const, detail, took_ms: 4_700 } : step,
  );
  return switchover('grant', {
    state: 'rolled_back',
    finished_at: agoIso(60_000),
    outcome: `${detail} This server is main as before. Nobody could write for 5.1 s.`,
    change: { ...change, state: 'rolled_back', writes_shut_ms: 5_100, took_ms: 6_900, steps },
  });
}

function lostMain(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const lost = { is_self: false, status: 'offline', takes_writes: null, last_seen_at: agoIso(41_000) } as const;
  return secondaryStatus({
    verdict: verdict({
      code: 'main_lost_counting',
      level: 'act_now',
      act: { code: 'pause' },
      since: agoIso(41_000),
      params: { takes_over_at: agoIso(-79_000) },
      sentence: 'Is DC1 Primary still serving customers?',
      consequence: 'If it is, pause failover. If not, DC2 Secondary takes over by itself at 03:14:04.',
    }),
    answers: answersWhileLost,
    nodes: [mainNode(lost), secondaryNode({ is_self: true })],
    paths: pathsThat('dead', null, false),
    indicators: mainStatus().indicators.map((indicator) =>
      ['in_recovery', 'versions_equal'].includes(indicator.name) ? indicator : { ...indicator, ok: false },
    ),
    failover: failoverReady({ armed: true, countdown_ms: 79_000, blockers: [] }),
    ...changes,
  });
}

/** DC2 Secondary is main now, and DC1 Primary has been silent since. */
export function tookOver(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = secondaryStatus();
  const lastFailover = { at: agoIso(361_000), term: 2, acknowledged: false };
  const lost = { is_self: false, role: 'secondary', status: 'offline', last_seen_at: agoIso(482_000) } as const;
  return mainStatus({
    verdict: verdict({
      code: 'took_over',
      level: 'at_risk',
      since: agoIso(360_000),
      act: { code: 'go_on_with_list' },
      params: { promotion_id: PROMOTION_ID },
      sentence: `DC2 Secondary took over from DC1 Primary at ${agoIso(360_000)}; any outage lasted at most 2 min 2 s. 4 of 9 things are left.`,
      consequence: 'If only the link to DC1 Primary is cut, it may still take writes: make sure that it is off.',
      also: [
        verdict({
          code: 'failover_unseen',
          level: 'at_risk',
          act: { code: 'acknowledge_failover' },
          sentence: 'A second failover within the hour waits until you acknowledge the first.',
        }),
        verdict({
          code: 'nobody_can_take_over',
          level: 'at_risk',
          act: { code: 'look_at_server' },
          sentence: 'Nobody can take over: DC1 Primary has been silent for 8 min 2 s.',
        }),
      ],
    }),
    server: { ...base.server, role: 'main', effective_role: 'main' },
    nodes: [
      secondaryNode({
        ...mainNode(),
        id: 2,
        display_name: 'DC2 Secondary',
        address: '10.0.0.2',
        server_id: base.server.server_id,
      }),
      mainNode({ ...secondaryNode(), ...lost, id: 1, display_name: 'DC1 Primary', address: '10.0.0.1' }),
    ],
    paths: pathsThat('dead', false, null).map((path) => ({ ...path, node_id: 1 })),
    indicators: [
      { name: 'secondary_heartbeat', node_id: 1, ok: false, sentence: 'DC1 Primary was heard 8 min ago.' },
      { name: 'replication_lag', node_id: 1, ok: null, sentence: 'How far DC1 Primary is behind is unknown.' },
      { name: 'slot_active', node_id: 1, ok: false, sentence: 'The slot replica_1 is not in use.' },
    ],
    actions: { ...mainStatus().actions, acknowledge_failover: allowed },
    failover: failoverReady({ last_failover: lastFailover }),
    ...changes,
  });
}

/** Key: a scene. Value: the page of the Cluster tab on which it begins, if that is not the Overview. */
export const scenePages: Readonly<Record<string, string>> = {
  'after-failover': `/after/${PROMOTION_ID}`,
  history: '/history',
  'history-empty': '/history?q=nowhere',
};

/** Key: the name in the address, /ui?show=<name>. */
export const scenes: Readonly<Record<string, () => ClusterStatus>> = {
  healthy: () => mainStatus({ promote: planned }),
  'main-lost': () => lostMain(),
  'main-lost-blocked': () =>
    lostMain({
      verdict: verdict({
        code: 'main_lost_blocked',
        level: 'act_now',
        since: agoIso(200_000),
        sentence: 'DC1 Primary has been silent for 3 min and DC2 Secondary does not take over: the versions differ.',
      }),
      failover: failoverReady({
        blockers: [{ code: 'versions_differ', sentence: 'Main ran version 1.0.0, this server runs 1.1.0.' }],
      }),
    }),
  'one-way': () =>
    mainStatus({
      verdict: verdict({
        code: 'no_wal',
        level: 'at_risk',
        since: agoIso(90_000),
        act: { code: 'look_at_server' },
        params: { node_id: 2 },
        sentence: 'DC2 Secondary has received nothing for 1 min 30 s, so how far it is behind is unknown.',
        consequence: 'If DC1 Primary is lost now, nobody takes over by itself.',
        also: [verdict({ code: 'redis_down', level: 'at_risk', sentence: 'DC1 Primary’s Redis does not run.' })],
      }),
      nodes: [mainNode(), secondaryNode({ replication_lag_bytes: null, replication_lag_seconds: null })],
      paths: pathsThat('one_way', true, false),
    }),
  'took-over': () => tookOver(),
  'after-failover': () => tookOver(),
  changing: () =>
    mainStatus({
      verdict: verdict({
        code: 'switching',
        level: 'changing',
        act: null,
        since: agoIso(2_000),
        sentence: 'DC2 Secondary is becoming main. Writes wait, and so far have waited 0.2 s.',
        consequence: 'Nothing is lost. If a step fails now, all is rolled back and DC1 Primary stays main.',
      }),
      operation: switchover('grant'),
      nodes: [mainNode({ takes_writes: false }), secondaryNode()],
    }),
  'rolled-back': () =>
    mainStatus({
      verdict: verdict({
        code: 'change_taken_back',
        level: 'at_risk',
        since: agoIso(60_000),
        sentence: 'The last switchover was rolled back.',
        consequence: 'DC2 Secondary did not ask for the grant in time. Nobody could write for 5 s.',
      }),
      operation: rolledBack(),
      promote: planned,
    }),
  'taking-over': () =>
    lostMain({
      verdict: verdict({
        code: 'taking_over',
        level: 'changing',
        act: null,
        since: agoIso(2_000),
        sentence: 'DC2 Secondary is taking over as main.',
        consequence: 'The report says what was missing.',
      }),
      operation: promotion({ actor: 'automatic failover' }),
    }),
  changed: () => mainStatus({ operation: ended(), promote: planned, rehearsal }),
  'promote-warned': () => lostMain({ promote: warned }),
  cloning: () => cloningStatus(),
  diverged: () => divergedStatus(),
  'split-brain': () => splitStatus(),
  'three-servers': () =>
    mainStatus({
      promote: planned,
      nodes: [mainNode(), secondaryNode(), secondaryNode({ id: 3, display_name: 'DC3', address: '10.0.0.3' })],
      paths: [...goodPaths(), ...goodPaths().map((path) => ({ ...path, node_id: 3 }))],
    }),
  arbiter: () => mainStatus({ promote: planned, arbiter: arbiterAnswers() }),
  'script-waits': () => joiningStatus({ phases: [], clone: null }),
  'script-offered': () => joiningStatus({ phases: [], clone: null, runs: 'offered' }),
  'clone-estimating': () => joiningStatus({ clone: null }),
  'clone-failed': () => joiningStatus({ clone: null, phases: failedPhases() }, 'writable'),
  joined: () => joiningStatus({ finished: true, clone: null }, 'recovery'),
  'no-second': () => mainAloneStatus(),
  'no-second-ready': () =>
    mainAloneStatus({ database: mainStatus().database, reachable: { postgres: true, redis: false } }),
  standalone: () => standaloneStatus(),
  history: () => mainStatus({ events: history() }),
  'history-empty': () => mainStatus({ events: history() }),
};
