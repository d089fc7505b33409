/** The conditions that follow from the readiness checks (docs/verdict.md#readiness-codes). */
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { checkOther, ownRemedy, sayCheck } from './briefs.ts';
import type { VerdictFacts } from './facts.ts';
import type { SecondaryReadiness } from './readiness.ts';
import { row, type VerdictRow } from './rule.ts';
import { goodCopy } from './secondary-rules.ts';
import { isAnyMemberDamaged } from './damage-rules.ts';

/** Leaves out servers that cannot take over anyway. On a secondary, only that server itself counts. */
function candidates({ readiness, copies }: VerdictFacts, state: SecondaryReadiness['state']) {
  return copies.flatMap(({ nodeId, name, joining, standing }) => {
    const found = readiness?.secondaries.find((each) => each.node_id === nodeId);
    if (found?.state !== state || joining !== null || standing !== 'following') return [];
    const failed = found.checks.filter(({ ok }) => ok === false);
    return [{ node_id: nodeId, other: name, checks: failed.map((check) => check.name), causes: inTurn(...failed) }];
  });
}

/** Any secondary may be the one that tries, because the choice ignores readiness and damage. */
export function isTakeoverInDoubt(facts: VerdictFacts): boolean {
  return candidates(facts, 'not_ready').length > 0 || isAnyMemberDamaged(facts);
}

export const ROW_OF_FAILING_TAKEOVER: VerdictRow = row({
  code: 'takeover_failing',
  rank: 'no_writer',
  incident: 'availability',
  level: 'act_now',
  topic: 'main',
  node: 'self',
  act: null,
  when: (facts) => {
    const cause = facts.readiness?.takeoverFailure ?? null;
    if (cause === null) return null;
    return { self: facts.self, cause: inTurn(cause, ...candidates(facts, 'not_ready').map(({ causes }) => causes)) };
  },
  words: (params) => [
    say('{self} tries to take over, and does not succeed.', params),
    inTurn(params.cause, say('It goes on by itself when the cause is gone.')),
  ],
  brief: ({ self }) => ({ effect: say('Perhaps nobody can save.'), action: sayCheck(self) }),
});

export const ROWS_OF_READINESS: readonly VerdictRow[] = [
  row({
    code: 'main_not_connectable',
    rank: 'paperwork',
    urgentRank: 'no_writer',
    level: 'at_risk',
    topic: 'rest',
    node: 'main',
    suppressedBy: ['commits_hang', 'cannot_save', 'database_down', 'switching', 'switching_granted', 'resuming'],
    act: null,
    when: ({ readiness, main, loss }) => {
      const fault = readiness?.mainConnection ?? null;
      return fault === null || loss !== null ? null : { main, cause: fault.cause, times_out: Number(fault.timesOut) };
    },
    isUrgent: ({ times_out: timesOut }) => timesOut === 1,
    words: (params) => [
      say("{main}'s PostgreSQL takes no new connections.", params),
      params.times_out === 1
        ? say('Open connections may still write, so nobody takes over. Check its load, or restart PostgreSQL there.')
        : params.cause,
    ],
    brief: ({ main }) => ({
      effect: say('Some writes on {main} may fail.', { main }),
      action: sayCheck(main),
    }),
  }),
  row({
    code: 'main_refuses_writes',
    rank: 'paperwork',
    level: 'at_risk',
    topic: 'rest',
    node: 'main',
    suppressedBy: ['main', 'redis_down'],
    act: null,
    when: ({ readiness, main }) => {
      const faults = readiness?.mainWriteFaults ?? [];
      return faults.length === 0 ? null : { main, causes: inTurn(...faults) };
    },
    words: (params) => [say('Some writes on {main} may fail.', params), params.causes],
    brief: ({ main }) => ({ action: sayCheck(main) }),
  }),
  row({
    code: 'not_ready',
    rank: 'no_spare',
    incident: 'availability',
    level: 'at_risk',
    topic: 'rest',
    suppressedBy: ['takeover_failing', 'nobody_can_take_over', 'copy_away'],
    act: null,
    when: (facts) => candidates(facts, 'not_ready'),
    words: (params) => [say('{other} is not ready to take over.', params), params.causes],
    brief: checkOther,
  }),
  row({
    code: 'arbiter_certificate_expires',
    rank: 'paperwork',
    ignoresPause: true,
    doctorTopic: 'arbiter',
    level: 'at_risk',
    topic: 'rest',
    act: 'look_at_arbiter',
    when: ({ readiness }) => {
      const leftMs = readiness?.arbiterCertificateLeftMs ?? null;
      return leftMs === null ? null : { left_ms: Math.max(0, leftMs) };
    },
    words: (params) => [
      params.left_ms === 0
        ? say("The arbiter's certificate has expired.")
        : say("The arbiter's certificate expires in {left_ms}.", params),
      say('Renew it: without it, nobody takes over by itself.'),
    ],
    brief: ownRemedy,
  }),
  row({
    code: 'readiness_unsupported',
    rank: 'none',
    level: 'protected',
    topic: 'rest',
    act: 'look_at_updates',
    when: (facts) => candidates(facts, 'unsupported'),
    words: (params) => [say('{other} runs an older panel, which does not check its readiness.', params)],
  }),
];

/** Takes the place of "Protected", so it belongs after all warnings. */
export const ROW_OF_UNKNOWN_READINESS: VerdictRow = row({
  code: 'readiness_unknown',
  rank: 'none',
  incident: 'availability',
  hidesFacts: true,
  level: 'changing',
  topic: 'copy',
  act: null,
  when: (facts) => {
    const { isStarting, takeOver, arbiter } = facts;
    if (isStarting || takeOver.blockers.length > 0 || (arbiter !== null && arbiter.state !== 'ok')) return null;
    return candidates(facts, 'unknown').filter(({ node_id: nodeId }) => nodeId === goodCopy(facts)?.nodeId);
  },
  words: (params) => [say('Checking whether {other} could take over.', params)],
});
