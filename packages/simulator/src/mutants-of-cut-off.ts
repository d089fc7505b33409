/** Mutants of the stop of sales on a main that is cut off (see mutants.ts). */
import { cluster, failover, type Mutant } from './mutant.ts';

const RULE = 'decision/cut-off.ts';
const FACTS = 'copy-wait/cut-off-facts.ts';
const SUCCESSORS = 'copy-wait/successors.ts';
const WATCH = 'copy-wait/watch-cut-off.ts';
const WAIT = 'copy-wait/await-copy.ts';

export const MUTANTS_OF_CUT_OFF: Readonly<Record<string, Mutant>> = {
  alone_without_sign: {
    what: 'safety.md#alone: main begins to be alone before a witness or a member has answered',
    scenario: 'uplinkIsLostBriefly',
    edits: [cluster(WAIT, '!isBeginning || !awaitsNetwork(context)', 'true')],
  },
  old_sign: {
    what: 'safety.md#alone: an answer from before the cut shows the network',
    scenario: 'uplinkIsLostBriefly',
    edits: [failover(RULE, 'witnessedMs >= lostTouchMs', 'witnessedMs > -Infinity')],
  },
  sign_unhurried: {
    what: 'safety.md#alone: sales wait for the next regular round of witnesses',
    scenario: 'secondaryFailsBesideWitnesses',
    edits: [
      cluster('loops/isolation-loops.ts', 'if (isInDoubt(context)) return 0;', ''),
      cluster('loops/isolation-loops.ts', 'if (isDoubtful)', 'if (false)'),
    ],
  },
  member_is_no_sign: {
    what: "safety.md#alone: a member's answer does not show the network",
    scenario: 'secondaryDiesWithWitnesses',
    edits: [failover(RULE, 'heardMs >= lostTouchMs || staysBack', 'staysBack')],
  },
  hang_is_no_result: {
    what: 'safety.md#alone: the time in which the panel hung counts towards the 20 s of the checks',
    scenario: 'mainHangsInCut',
    edits: [cluster(FACTS, 'nowMs - copyWaits.awakeSinceMs', 'Infinity')],
  },
  never_stops: {
    what: 'safety.md#cut-off: a main that is cut off does not stop selling',
    scenario: 'uplinkIsLost',
    edits: [failover(RULE, 'if (isCutOff) return', 'if (false) return')],
  },
  waits_in_stop: {
    what: 'safety.md#cut-off: the waiting sales get no answer at the stop',
    scenario: 'uplinkIsLost',
    edits: [cluster(WAIT, "if (memory.cutOff.stop !== null) return 'gone';", '')],
  },
  stops_with_witness: {
    what: 'safety.md#cut-off: main stops although a witness answers',
    scenario: 'secondaryFailsBesideWitnesses',
    edits: [failover(RULE, 'mayBeReplaced && isIsolated &&', 'mayBeReplaced &&')],
  },
  stops_with_member: {
    what: 'safety.md#cut-off: main stops although it reaches a member',
    scenario: 'oneOfThreeIsCutOff',
    edits: [failover(RULE, '=> isReached || staysBack', '=> staysBack')],
  },
  stays_back_unheard: {
    what: 'safety.md#cut-off: main stops although a member says at another address that it would not take over',
    scenario: 'onlyOtherPathIsLeft',
    edits: [failover(RULE, '=> isReached || staysBack', '=> isReached')],
  },
  any_other_path: {
    what: 'safety.md#cut-off: each answer at another address counts as a member that is reached',
    scenario: 'onlyOtherPathIsLeft',
    edits: [cluster(FACTS, 'otherPath.staysBack', 'otherPath.answered.length > 0')],
  },
  stops_for_nobody: {
    what: 'safety.md#cut-off: main stops although failover is off, or the secondary is for manual promotion only',
    scenario: 'nobodyCouldTakeOver',
    edits: [cluster(SUCCESSORS, 'return isOff === true ? Infinity :', 'return false ? Infinity :')],
  },
  shutdown_unheard: {
    what: 'safety.md#cut-off: main stops for a secondary that has announced its shutdown',
    scenario: 'nobodyCouldTakeOver',
    edits: [cluster(SUCCESSORS, 'if (reply?.is_staying_up === false) return [];', '')],
  },
  stops_in_pause: {
    what: 'safety.md#cut-off: main stops during a pause of which the secondary knows',
    scenario: 'pauseRunsOutInCut',
    edits: [cluster(FACTS, 'pausedUntilMs(successor) <= clock.nowMs()', 'true')],
  },
  pause_never_ends: {
    what: 'safety.md#cut-off: a pause that runs out during the cut does not stop the sales',
    scenario: 'pauseRunsOutInCut',
    edits: [cluster(FACTS, 'pausedUntilMs(successor) <= clock.nowMs()', 'successor.paused_until === null')],
  },
  own_pause_counts: {
    what: 'safety.md#cut-off: a pause counts of which only main knows',
    scenario: 'pauseIsSetInCut',
    edits: [cluster(SUCCESSORS, 'Math.min(ownMs, toldMs)', 'ownMs')],
  },
  successors_unsaved: {
    what: 'safety.md#cut-off: a panel that restarts during the cut knows of no successor',
    scenario: 'mainRestartsInCut',
    edits: [cluster('loops/isolation-loops.ts', 'if (isMain) await saveSuccessors(context, membership);', '')],
  },
  resumes_unprobed: {
    what: 'safety.md#cut-off: main resumes without one more probe',
    scenario: 'uplinkIsLost',
    edits: [failover(RULE, 'probedMs >= backMs && !deniesRole', '!deniesRole')],
  },
  resumes_in_promotion: {
    what: 'safety.md#cut-off: main resumes although a member has an operation under way',
    scenario: 'uplinkReturnsInPromotion',
    edits: [cluster(FACTS, "return isBusy && reply.standing === 'following';", 'return false;')],
  },
  needs_a_reply: {
    what: 'safety.md#cut-off: main does not resume while a member is silent',
    scenario: 'onlyWitnessReturns',
    edits: [cluster(FACTS, ', contact.failedMs ?? -Infinity)', ')')],
  },
  override_ignored: {
    what: 'safety.md#cut-off: main stops again right after "Sell anyway"',
    scenario: 'secondaryDiesWithWitnesses',
    edits: [cluster(FACTS, 'memory.cutOff.overriddenMs === null &&', '')],
  },
  override_for_ever: {
    what: 'safety.md#cut-off: the override lasts after a member has answered',
    scenario: 'uplinkIsLostTwice',
    edits: [cluster(WATCH, 'if (streams || heardMs > (cutOff.overriddenMs ?? Infinity))', 'if (false)')],
  },
};
