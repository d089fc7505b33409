/** Verdict, notices, `status` and `doctor` are views of the conditions, so they must agree. */
import { exitCodeOf } from '@proxpanel/cli/doctor/finding';
import { evaluateStatus as doctor } from '@proxpanel/cli/doctor/status-checks';
import { readHealth, saveVerdict } from '@proxpanel/cluster/status/status-verdict';
import { BOOT_MS, mainsPositions, seenByMain, type SeenCluster } from '@proxpanel/cluster/testing/seen-cluster';
import { evaluateStatus } from '@proxpanel/cli/cluster/evaluate-status';
import { wellMain } from '@proxpanel/cli/testing/test-status';
import { conditionSchema } from '@proxpanel/contracts/health/conditions';
import { briefCondition } from '@proxpanel/failover/notifications/brief-condition';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defaultPlacement } from '@proxpanel/contracts/cluster/placement';

const inMemory =
  (changes: Partial<SeenCluster['context']['memory']>) =>
  ({ context }: SeenCluster) =>
    Object.assign(context.memory, changes);

const FAULTS: [code: string, exitCode: number, inject: (cluster: SeenCluster) => unknown][] = [
  ['disk_full', 2, inMemory({ disks: [{ name: 'data', usedPercent: 99, freeBytes: 1_000, lastsMs: null }] })],
  ['text_order', 2, inMemory({ foreignOrders: [{ database: 'proxpanel', collations: [] }] })],
  [
    'rotation_blocked',
    2,
    ({ membership }) => {
      const peers = membership.peers.map((peer) => ({ ...peer, public_key: undefined }));
      return Object.assign(membership, { next_secret: 'ab'.repeat(32), peers });
    },
  ],
  [
    'radius_silent',
    2,
    ({ context }) => {
      const report = {
        state: 'silent',
        ports: { authentication: 1812, accounting: 1813 },
        spool: null,
        heard_routers: [],
      };
      return Object.assign(context.memory, { ownRadius: { askedMs: BOOT_MS, report } });
    },
  ],
  ['recovery_setting', 1, inMemory({ recoverySettings: [{ name: 'restore_command', effect: 'runs', source: null }] })],
  [
    'https_failing',
    1,
    inMemory({
      https: {
        port: 443,
        isListening: true,
        isSelfSigned: false,
        endsAt: '2100-01-01T00:00:00Z',
        problem: { sentence: 'Bad.' },
      },
    }),
  ],
  [
    'data_damaged',
    2,
    ({ context }) =>
      Object.assign(context.nodeFile.get(), { damage: { at: '2026-01-01T00:00:00Z', message: 'invalid page' } }),
  ],
  [
    'way_back_closed',
    1,
    ({ context: { memory } }) => {
      const result = { works: false, step: 'connect', cause: { sentence: 'No connection.' } } as const;
      return memory.waysBack.set(2, { result, failingSinceMs: BOOT_MS });
    },
  ],
  ['postgres_orphans', 1, inMemory({ orphans: [4711] })],
  ['hook_failed', 1, inMemory({ failedHooks: [{ name: 'dns', message: 'It failed.' }] })],
  ['channel_failing', 1, inMemory({ failingChannels: [{ id: 'a', name: 'NOC', cause: { sentence: 'Refused.' } }] })],
  ['time_zone_unknown', 1, inMemory({ unknownTimeZone: { zone: 'Asia/Calcutta', used: 'Etc/UTC' } })],
  [
    'heartbeat_url_failing',
    1,
    ({ context: { memory } }) => {
      const lastCall = { at: '', cause: { code: 'timeout', sentence: 'No answer.' }, failures_in_a_row: 3 };
      memory.heartbeatUrl = { ...memory.heartbeatUrl, lastCall };
    },
  ],
  [
    'heartbeat_url_unused',
    1,
    ({ context: { memory } }) => (memory.heartbeatUrl = { ...memory.heartbeatUrl, isUnused: true }),
  ],
  [
    'placement_failed',
    1,
    ({ context }) =>
      Object.assign(context.nodeFile.get().membership ?? {}, {
        placement: { ...defaultPlacement, failure: { sentence: 'It failed.' } },
      }),
  ],
  [
    'defect_repeats',
    1,
    ({ context: { memory, clock } }) => memory.defects.set('tick', { count: 3, lastMs: clock.steadyMs() }),
  ],
  ['no_wal', 1, inMemory({ positions: mainsPositions({ senders: [] }) })],
  ['redis_down', 1, ({ context }) => Object.assign(context.redis, { view: () => ({ state: 'down', alert: null }) })],
  ['redis_task_failed', 0, ({ context }) => context.memory.standingFaults.set('redis_replication', 'Refused.')],
  ['restart_pending', 0, inMemory({ pendingRestart: [{ name: 'shared_buffers', wanted: '2', running: '1' }] })],
];

test('all views give the answer of the worst fault', async () => {
  const agree = (faults: typeof FAULTS): void => {
    const cluster = seenByMain();
    for (const [, , inject] of faults) inject(cluster);
    const health = readHealth(cluster.context);
    const status = wellMain(health);
    const worst = Math.max(0, ...faults.map(([, exitCode]) => exitCode));
    const conditions = conditionSchema.array().parse(health.conditions);
    expect(conditions.map(({ code }) => code)).toEqual(expect.arrayContaining(faults.map(([code]) => code)));
    expect(new Set(conditions.map((each) => [each.code, each.node_id, each.subject].join())).size).toBe(
      conditions.length,
    );
    expect(status.verdict.level).toBe(['protected', 'at_risk', 'act_now'][worst]);
    expect(evaluateStatus({ status, panelRuns: true, mainTakesWrites: null }).exitCode).toBe(worst);
    expect(exitCodeOf(doctor(status, true))).toBe(worst);
    const allowed = ['info', 'warning', 'critical'].slice(0, worst + 1);
    expect(status.notices.filter(({ severity }) => !allowed.includes(severity))).toEqual([]);
  };
  await fc.assert(fc.property(fc.subarray(FAULTS), agree), {
    examples: FAULTS.map((fault): [typeof FAULTS] => [[fault]]),
  });
});

test.for(FAULTS)('the alert of %s has the names that it uses', ([code, , inject]) => {
  const cluster = seenByMain();
  inject(cluster);
  const briefs = readHealth(cluster.context)
    .conditions.filter((each) => each.code === code)
    .map(briefCondition);
  expect(briefs).not.toEqual([]);
  for (const { effect, action } of briefs)
    expect(`${effect.sentence} ${action.sentence}`, 'a name that is not in `params`').not.toContain('undefined');
});

test('with no page open, a failing task becomes a warning once it has lasted, and its cause suppresses it', async () => {
  const cluster = seenByMain();
  const { context, membership } = cluster;
  const evaluated = async () => {
    await saveVerdict(context);
    return context.memory.conditions.find(({ code }) => code === 'redis_task_failed');
  };
  context.memory.standingFaults.set('redis_replication', 'Refused.');
  const first = await evaluated();
  expect(first).toMatchObject({ severity: 'info', node_id: 1, subject: 'redis_replication' });
  cluster.pass(membership.settings.late_after_ms);
  expect(await evaluated()).toMatchObject({ severity: 'warning', since: first?.since, suppressed_by: null });
  Object.assign(context.redis, { view: () => ({ state: 'down', alert: null }) });
  expect(await evaluated()).toMatchObject({ suppressed_by: 'redis_down' });
});

test('a main that takes writes again forgets why it had waited', () => {
  const { context } = seenByMain();
  context.memory.standingFaults.set('resume_main', 'Main waits, read-only.');
  expect(readHealth(context).notices.map(({ code }) => code)).not.toContain('resume_main');
});
