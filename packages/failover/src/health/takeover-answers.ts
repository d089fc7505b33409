/** Two answers under "If main is lost": for how long nobody writes if main is lost, and who decides about a new main. */
import type { Finding, VerdictParams } from '@proxpanel/contracts/health/verdict';
import type { Evaluated, Reply } from './answer.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { VerdictFacts } from './facts.ts';
import { consequenceOf } from './rule.ts';
import { goodCopy } from './secondary-rules.ts';

type Words = readonly [answer: Sentence, reason: Sentence];

interface Both {
  readonly withoutWrites: Words;
  readonly whoDecides: Words;
}

type Telling = (finding: Finding, facts: VerdictFacts) => Both;

/**
 * Makes the answers for a finding that means: nobody can write now. `who` must end this state, and `how` says in which way.
 */
function shut(who: Sentence, how: Sentence): Telling {
  return (finding) => ({ withoutWrites: [say('Nobody can write now'), finding], whoDecides: [who, how] });
}

const you = say('You');

/** No server takes over by itself. If main is lost, an admin has to promote a server. */
const byHand = (reason: Sentence): Both => ({
  withoutWrites: [say('Until you promote a server'), say('Nobody takes over by itself now.')],
  whoDecides: [you, reason],
});

/** No other server could replace main now. */
const nobody: Telling = (finding, { main }) => ({
  withoutWrites: [say('Until {main} runs again', { main }), finding],
  whoDecides: [you, say('No other server can replace {main} now.', { main })],
});

const inDoubt: Telling = (finding) => ({
  withoutWrites: [say('Possibly until you fix the cause'), finding],
  whoDecides: [you, consequenceOf(finding)],
});

const changing: Telling = (finding) => ({
  withoutWrites: [say('Until the role change ends'), finding],
  whoDecides: [say('The servers'), say('They finish the role change that runs now.')],
});

/** Key: the code of a finding of the verdict. If the verdict has such a finding, these answers replace the usual ones. */
const NOW: Readonly<Record<string, Telling>> = {
  split_brain: shut(you, say('No server chooses by itself whose rows stay.')),
  commits_hang: shut(you, say('Bring the disk back, or switch main off.')),
  cannot_save: shut(you, say('Free some space.')),
  commits_wait: shut(you, say('Bring the second server back, or allow writes without it.')),
  main_cut_off: shut(say('The servers'), say('A secondary that still has its network takes over by itself.')),
  demoted_by_admin: shut(you, say('No server opens them again by itself.')),
  main_waiting: (finding, facts) => {
    if (finding.params['has_panel'] === 0) return shut(you, consequenceOf(finding))(finding, facts);
    const how = say('They confirm that it is still main. If none can, you may say so.');
    return shut(say('The other servers, or you'), how)(finding, facts);
  },
  database_down: shut(you, say('Main tries to start it, or to hand over. If neither helps, promote another server.')),
  diverged_here: byHand,
  promoted_outside: byHand,
  main_lost_blocked: byHand,
  main_lost_by_hand: byHand,
  fenced: byHand,
  manual_only: (finding, facts) =>
    finding.params['if_ahead'] === 1 && facts.takeOver.blockers.length === 0
      ? inDoubt(finding, facts)
      : byHand(finding),
  not_compared: byHand,
  arbiter_away: byHand,
  arbiter_forgot: byHand,
  main_lost_counting: ({ params: { takes_over_at: at } }, { self, main }) => ({
    withoutWrites: [
      say('Until {at}', { at: String(at) }),
      say('{self} takes over then, unless {main} is heard before.', { self, main }),
    ],
    whoDecides: [say('{other}, by itself', { other: self }), say('You can promote it earlier, or pause failover.')],
  }),
  main_lost_arbiter: (finding, { self }) => ({
    withoutWrites: [say('Until the lease of main ends'), finding],
    whoDecides: [say('The arbiter'), say('{self} takes over only when the arbiter gives it the lease.', { self })],
  }),
  main_alone_cut_off: (finding, { takeOver }) => {
    const values = { other: String(finding.params['other']), after_ms: takeOver.afterMs };
    return {
      withoutWrites: [say('About {after_ms}, if {other} runs', values), finding],
      whoDecides: [say('{other}, if it runs', values), consequenceOf(finding)],
    };
  },
  link_cut: (finding) => ({
    withoutWrites: [say('Possibly until you promote a server'), finding],
    whoDecides: [you, say('A secondary that lacks too many writes does not take over by itself.')],
  }),
  not_ready: inDoubt,
  takeover_failing: inDoubt,
  switching: changing,
  switching_granted: changing,
  taking_over: changing,
  resuming: changing,
  no_candidate_diverged: nobody,
  nobody_can_take_over: nobody,
  copy_down: nobody,
  rebooting: nobody,
  cloning: nobody,
  script_waits: nobody,
  restart_needed: nobody,
  main_without_second: nobody,
};

/** Codes of the findings that name the server which could take over. */
const OF_A_COPY: ReadonlySet<string> = new Set([
  ...['protected', 'protected_sync', 'protected_arbiter'],
  ...['behind', 'no_wal', 'catching_up'],
]);

function nameOfSuccessor({ facts, findings }: Evaluated): string | undefined {
  const copy = findings.find(({ code }) => OF_A_COPY.has(code));
  if (copy !== undefined) return String(copy.params['other']);
  // Damage ends "Protected", but blocks no failover.
  return findings.some(({ code }) => code === 'data_damaged') ? goodCopy(facts)?.name : undefined;
}

function takeOverOf({ facts, findings }: Evaluated): Both & Pick<Reply, 'code' | 'params'> {
  for (const finding of findings) {
    const telling = NOW[finding.code];
    if (telling !== undefined) return { code: finding.code, params: finding.params, ...telling(finding, facts) };
  }
  const { takeOver, isStarting, main, arbiter } = facts;
  const [blocker] = takeOver.blockers;
  if (blocker !== undefined && !isStarting) {
    return {
      code: 'by_hand',
      params: { blocker: blocker.code },
      ...byHand(blocker),
    };
  }
  const other = nameOfSuccessor({ facts, findings });
  if (isStarting || other === undefined) {
    const unknown = [say('Not known yet'), say('This server has not seen enough of the others.')] as const;
    return { code: 'unknown', params: {}, withoutWrites: unknown, whoDecides: unknown };
  }
  const params: VerdictParams = { main, other, after_ms: takeOver.afterMs, has_arbiter: arbiter === null ? 0 : 1 };
  const why =
    arbiter === null
      ? say('{main} must be silent on every path for this long before it counts as lost.', { main })
      : say("{main}'s lease lasts this long after its last renewal.", { main });
  return {
    code: 'by_itself',
    params,
    withoutWrites: [say('About {after_ms}', { after_ms: takeOver.afterMs }), why],
    whoDecides: [say('{other}, by itself', { other }), say('You can promote it earlier, or pause failover.')],
  };
}

export function withoutWrites(evaluated: Evaluated): Reply {
  const {
    code,
    params,
    withoutWrites: [answer, reason],
  } = takeOverOf(evaluated);
  return { code, params, answer, reason };
}

export function whoDecides(evaluated: Evaluated): Reply {
  const {
    code,
    params,
    whoDecides: [answer, reason],
  } = takeOverOf(evaluated);
  return { code, params, answer, reason };
}
