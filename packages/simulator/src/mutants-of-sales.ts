/** Mutants in the wait of a reply for a secondary (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

const WAIT = 'copy-wait/wait-for-copy.ts';
const ROLE = 'copy-wait/await-copy.ts';
const CATCH_UP = 'copy-wait/catch-up.ts';

export const MUTANTS_OF_SALES: Readonly<Record<string, Mutant>> = {
  copy_unawaited: {
    what: 'safety.md#confirmed-writes: a secondary that streams counts as having the write',
    scenario: null,
    edits: [cluster(WAIT, 'lsn !== null && lsn <= copied', 'lsn !== null')],
  },
  manual_copy: {
    what: 'safety.md#confirmed-writes: a member that only an admin may promote counts beside one that may take over',
    scenario: 'twoSecondariesStall',
    edits: [cluster('copy-wait/copied-lsn.ts', 'automatic.length > 0 ? automatic : streaming', 'streaming')],
  },
  waits_for_nobody: {
    what: 'safety.md#alone: main waits although no member streams',
    scenario: 'secondaryFailsTwice',
    edits: [cluster(WAIT, 'return nobodyStreams || ', 'return ')],
  },
  no_stall_limit: {
    what: 'safety.md#alone: main goes on waiting for a secondary without progress',
    scenario: 'secondaryFailsTwice',
    edits: [cluster(WAIT, 'STALL_LIMIT_MS = 5_000', 'STALL_LIMIT_MS = Infinity')],
  },
  progress_ignored: {
    what: 'safety.md#alone: main gives up on a secondary that makes progress',
    scenario: 'secondaryCrawls',
    edits: [cluster(WAIT, 'Math.max(oldest.sinceMs, progress?.atMs ?? -Infinity)', 'oldest.sinceMs')],
  },
  progress_backwards: {
    what: 'safety.md#alone: the wait begins again when the best secondary leaves',
    scenario: 'twoSecondariesStall',
    edits: [cluster(WAIT, 'copied > progress.lsn', 'copied !== progress.lsn')],
  },
  no_wait_limit: {
    what: 'safety.md#alone: main goes on waiting for a secondary that crawls',
    scenario: 'secondaryCrawls',
    edits: [cluster(WAIT, 'WAIT_LIMIT_MS = 20_000', 'WAIT_LIMIT_MS = Infinity')],
  },
  limit_of_newest: {
    what: 'safety.md#alone: the limits count from the newest write',
    scenario: 'secondaryCrawls',
    edits: [cluster(WAIT, 'open[0]', 'open.at(-1)')],
  },
  pause_for_each: {
    what: 'safety.md#alone: main does not stay alone, so each sale waits again',
    scenario: 'secondaryFailsTwice',
    edits: [cluster(WAIT, "if (isBeginning) changeState(waits, 'alone',", "changeState(waits, 'unproved',")],
  },
  alone_for_ever: {
    what: 'safety.md#alone: main stays alone after a secondary has caught up',
    scenario: 'secondaryFailsTwice',
    edits: [cluster(CATCH_UP, "waits.state === 'safe' ||", "waits.state !== 'unproved' ||")],
  },
  streaming_is_caught_up: {
    what: 'safety.md#alone: a secondary that streams counts as having caught up',
    scenario: 'secondaryFailsTwice',
    edits: [cluster(CATCH_UP, ' || copiedLsn < waits.mark.lsn', '')],
  },
  alone_on_old_lease: {
    what: 'safety.md#alone: main begins to be alone on a lease that it renewed before the commit',
    scenario: 'sellerIsLost',
    edits: [cluster(ROLE, 'const sinceMs = isBeginning ?', 'const sinceMs = false ?')],
  },
  renewal_unhurried: {
    what: 'safety.md#alone: sales wait for the next regular renewal',
    scenario: 'secondaryFailsTwice',
    edits: [failover('decision/reconcile-transitions.ts', '(view.self.renewalWantedMs ?? -Infinity)', '-Infinity')],
  },
  alone_without_lease: {
    what: 'safety.md#alone: a main that is alone does not look at its lease any more',
    scenario: 'sellerSleeps',
    edits: [
      cluster(WAIT, 'else if (surroundings.mayAnswerAlone(', 'else if (!isBeginning || surroundings.mayAnswerAlone('),
    ],
  },
  saved_without_role: {
    what: 'safety.md#confirmed-writes: a main that has lost its role says "saved"',
    scenario: 'sellerIsLost',
    edits: [cluster(WAIT, "settle(waits, asking, role === 'handed_over')", 'settle(waits, asking, true)')],
  },
  end_unnoticed: {
    what: 'safety.md#confirmed-writes: sales wait on after the database has ended',
    scenario: 'sellerIsLost',
    edits: [cluster(ROLE, "if (reading === 'stopped' || ", 'if (')],
  },
  switchover_unknown: {
    what: 'safety.md#confirmed-writes: a switchover gives the waiting sales up when it shuts the database',
    scenario: 'salesMeetSwitchover',
    edits: [
      cluster(ROLE, "handover.state === 'granted' ? 'gone' : 'unsure'", "reading === 'stopped' ? 'gone' : 'unsure'"),
    ],
  },
  grant_unknown: {
    what: 'safety.md#confirmed-writes: the grant does not confirm the waiting sales',
    scenario: 'salesMeetSwitchover',
    edits: [cluster(ROLE, "if (memory.handover.hasGivenAllWal) return 'handed_over';", '')],
  },
  saved_at_any_grant: {
    what: 'safety.md#going-back: the grant confirms sales that the old main lacks',
    scenario: 'salesMeetGoingBack',
    edits: [cluster('switchover/answer-grant.ts', ' && live.end.isEndOfWal === true', '')],
  },
  grant_remembered: {
    what: 'safety.md#confirmed-writes: a server that has once handed over never waits again',
    scenario: 'salesMeetSwitchover',
    edits: [cluster('loops/decide-loop.ts', 'memory.handover.hasGivenAllWal = false', 'void 0')],
  },
  safe_at_once: {
    what: 'safety.md#alone: confirmed writes count as safe as soon as main waits again',
    scenario: 'secondaryStutters',
    edits: [cluster(CATCH_UP, "waits.state === 'alone' ? 'unproved' : 'safe'", "'safe'")],
  },
  safe_unfollowed: {
    what: 'safety.md#alone: confirmed writes count as safe although no secondary streams',
    scenario: null,
    edits: [cluster('copy-wait/watch-copy.ts', ' && copiedLsn(membership, memory.positions.senders) !== null', '')],
  },
};
