/**
 * Rows of the table in `find-blockers.ts` about main and its lease. They check that main is lost, and that no other server may
 * take writes.
 */
import { WITHOUT_ADMIN, UNLESS_EMERGENCY, when, type BlockRow, type CandidateView } from './rule.ts';
import { absenceWaitMs, renewalIntervalMs } from '../decision/lease.ts';
import { nameOfNode, type ArbiterFacts } from '../decision/observation.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { isSilenceLonger, mainOf, silenceOf } from '../decision/silence.ts';
import { areCompatible } from '../versions/panel-versions.ts';

/** For rows that block only automatic failover, for example because main still answers. */
const ALONE = ['automatic'] as const;

export const ROWS_OF_MAIN: readonly BlockRow[] = [
  {
    code: 'wal_flows',
    blocks: ALONE,
    // A fenced main (its writes are stopped) still sends WAL messages. So these messages do not prove that main takes
    // writes. With an arbiter, ignore them if main is in recovery: the row `lease_held` blocks until main's lease has ended,
    // and main needs a lease to take writes again. Without an arbiter, nothing keeps main read-only.
    why: ({ database, arbiter }) =>
      when(database.walFlows && !(arbiter !== null && database.upstreamInRecovery === true), () =>
        say("Main's WAL still flows: its database lives."),
      ),
  },
  {
    code: 'main_answers',
    blocks: ALONE,
    why: (view) => {
      const main = mainOf(view);
      if (main === undefined || (view.arbiter !== null && main.writesWithoutLease !== true)) return [];
      // Main may have answered after this observation began. Then main is not silent.
      // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and the boot clock is above 0.
      const hasJustAnswered = main.heardMs !== null && main.heardMs > view.nowMs;
      return when(!main.apiSilent || hasJustAnswered, () =>
        say('Main answers, or has not been asked since it last did.'),
      );
    },
  },
  {
    code: 'main_database_answers',
    blocks: ALONE,
    why: (view) =>
      when(view.arbiter === null && mainOf(view)?.databaseSilent === false, () =>
        say("Main's PostgreSQL port answers, or has not been asked since it last did."),
      ),
  },
  {
    code: 'main_not_silent_long_enough',
    blocks: ALONE,
    why: (view) => {
      const { silentMs, leftMs } = silenceOf(view, view.policy);
      if (leftMs === null || leftMs === 0) return [];
      const times = { silent_ms: silentMs, left_ms: leftMs };
      return [
        say(
          isSilenceLonger(view)
            ? 'Main has been silent for at least {silent_ms}; in {left_ms} it counts as lost.'
            : 'Main has been silent for {silent_ms}; in {left_ms} it counts as lost.',
          times,
        ),
      ];
    },
  },
  {
    code: 'version_unknown',
    blocks: UNLESS_EMERGENCY,
    why: (view) =>
      when(mainOf(view)?.version == null, () =>
        say('Which panel version main ran is not known: it was never heard here.'),
      ),
  },
  {
    code: 'versions_differ',
    blocks: UNLESS_EMERGENCY,
    why: (view) => {
      const version = mainOf(view)?.version;
      if (version == null || areCompatible(version, view.self.version)) return [];
      return [
        say('Main ran version {version}, this server runs {own_version}.', { version, own_version: view.self.version }),
      ];
    },
  },
  {
    code: 'arbiter_missing',
    // This server cannot see main's lease, so main may still write.
    blocks: ALONE,
    why: (view) =>
      when(view.arbiter === null && mainOf(view)?.hasArbiter === true, () =>
        sayArbiterMissing(nameOfNode(view, view.self.nodeId)),
      ),
  },
  {
    code: 'arbiter_away',
    // In an emergency, an admin may override this one (docs/safety.md#arbiter-away).
    blocks: ['automatic', 'hand_over', 'emergency'],
    why: withArbiter(({ nowMs, policy }, { silent, heardMs }) => {
      const staleMs = heardMs === null ? Infinity : nowMs - heardMs;
      return when(silent || staleMs > 2 * renewalIntervalMs(policy), () =>
        say('The arbiter does not answer, so nobody can be made main by it.'),
      );
    }),
  },
  {
    code: 'lease_held',
    blocks: ALONE,
    why: withArbiter((view, { lease }) =>
      lease === null ? [] : [say('{holder} still holds the lease.', { holder: nameOfNode(view, lease.nodeId) })],
    ),
  },
  {
    code: 'lease_held',
    blocks: [],
    warnsAdmin: true,
    // A dead main's lease ends within one TTL. etcd may extend it once, when another of its servers becomes the leader.
    why: withArbiter((view, { lease, silent }) => {
      const { silentMs } = silenceOf(view, view.policy);
      if (silent || lease === null || lease.nodeId === view.self.nodeId) return [];
      if (silentMs <= 2 * view.policy.leaseTtlMs) return [];
      const holder = nameOfNode(view, lease.nodeId);
      return [say('{holder} still renews its lease: it lives, and only cannot be heard here.', { holder })];
    }),
  },
  {
    code: 'arbiter_forgot',
    blocks: WITHOUT_ADMIN,
    why: withArbiter(({ nowMs, memory, policy }, arbiter) => {
      if (arbiter.term === null) return [say('The arbiter knows nothing of this cluster; main sets it up.')];
      const waitMs = absenceWaitMs(nowMs, arbiter, memory, policy);
      if (waitMs <= 0) {
        return when(arbiter.isOld === true, () =>
          say('The arbiter has lost data. What it says of this cluster may be old, until main has written it again.'),
        );
      }
      return [
        say('The arbiter shows no lease, but its end was not seen: another {wait_ms} is waited.', { wait_ms: waitMs }),
      ];
    }),
  },
  {
    code: 'not_in_arbiter',
    // The arbiter would refuse the lease. So an admin learns that before main is shut.
    blocks: ['automatic', 'hand_over', 'emergency'],
    why: withArbiter((_view, { term, isMember, silent }) =>
      when(term !== null && !isMember && !silent, () => say('The arbiter does not list this server as a member.')),
    ),
  },
  {
    code: 'just_started',
    blocks: WITHOUT_ADMIN,
    why: withArbiter(({ nowMs, self, policy }) =>
      when(nowMs - self.startedMs < policy.leaseTtlMs, () =>
        say('This panel started less than one lease ago and may have promised not to promote.'),
      ),
    ),
  },
];

export function sayArbiterMissing(name: string): Sentence {
  return inTurn(say('Main uses an arbiter, and "{name}" has no login there.', { name }), ARBITER_TOKEN_REMEDY);
}

export const ARBITER_TOKEN_REMEDY = say(
  'Each server needs its own token: get it from proxpanel-arbiter on the arbiter, and give it to proxpanel-setup --arbiter on that server.',
);

/** Makes a row that blocks only in a cluster with an arbiter. */
function withArbiter(why: (view: CandidateView, arbiter: ArbiterFacts) => readonly Sentence[]): BlockRow['why'] {
  return (view) => (view.arbiter === null ? [] : why(view, view.arbiter));
}
