/**
 * Answers the five questions under "If main is lost" (docs/verdict.md#what-holds-now). The answers follow from the verdict and
 * its facts, so they never contradict the headline of the page.
 */
import type { Answer, Finding, VerdictParams } from '@proxpanel/contracts/health/verdict';
import type { Evaluated, Reply } from './answer.ts';
import { whoDecides, withoutWrites } from './takeover-answers.ts';
import { inFields, inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import type { VerdictFacts } from './facts.ts';
import { goodCopy } from './secondary-rules.ts';
import { consequenceOf } from './rule.ts';

const ANSWERS: Readonly<Record<Answer['question'], (evaluated: Evaluated) => Reply>> = {
  data_lost: canDataBeLost,
  two_writers: canTwoWrite,
  without_writes: withoutWrites,
  who_decides: whoDecides,
  not_covered: whatIsNotCovered,
};

/** @param verdict what `evaluateVerdict` made from the same facts. */
export function answerQuestions(facts: VerdictFacts, verdict: Finding & { also: readonly Finding[] }): Answer[] {
  // A standalone server is in no cluster, so the questions do not apply to it.
  if (facts.role === 'standalone') return [];
  const evaluated = { facts, findings: [verdict, ...verdict.also] };
  const questions = Object.keys(ANSWERS) as Answer['question'][];
  return questions.map((question) => answerOf(question, ANSWERS[question](evaluated)));
}

function answerOf(question: Answer['question'], { code, params, answer, reason }: Reply): Answer {
  return { question, code, params, ...inFields('answer', answer), ...inFields('reason', reason) };
}

function reply(code: string, params: VerdictParams, answer: Phrase, reason: Phrase): Reply {
  return { code, params, answer, reason };
}

function canDataBeLost(evaluated: Evaluated): Reply {
  const { facts, findings } = evaluated;
  const { self, main, loss, copies, durability } = facts;
  const has = (code: string) => findings.some((finding) => finding.code === code);
  if (has('starting')) {
    return reply('unknown', {}, say('Not known yet'), say('This server has not seen enough of the others.'));
  }
  const differing = findings.find(
    ({ code, level, rank }) => code === 'split_brain' || (rank === 'missing_data' && level === 'act_now'),
  );
  if (differing !== undefined) {
    const reason = say('{self} and {main} hold different rows. Both keep theirs until you choose.', {
      self: String(differing.params['other'] ?? self),
      main,
    });
    return reply('you_choose', { self, main }, say('Only the rows that you give up'), reason);
  }
  if (loss !== null) {
    return reply('main_lost', { main }, say('Perhaps what {main} wrote last', { main }), loss.forecast);
  }
  if (copies.every(({ joining }) => joining !== null)) {
    const reason = say('No second server holds a whole copy.');
    return reply('no_copy', {}, say('Yes, everything since the last backup'), reason);
  }
  const damaged = findings.find(({ code }) => code === 'data_damaged');
  if (damaged !== undefined) return reply('damaged', damaged.params, say('Yes, the damaged rows'), damaged);
  if (durability === 'stalled') {
    const reason = say('Writes wait until a second server has them. Nobody can save meanwhile.');
    return reply('commits_wait', {}, say('No'), reason);
  }
  if (copies.every(({ joining, streams }) => joining !== null || streams === false) || has('copy_down')) {
    const others = copies.map(({ name }) => name);
    const reason = say(others.length === 1 ? '{others} does not receive it.' : '{others} do not receive it.', {
      others,
    });
    return reply('not_copied', { main, others }, say('Yes, what {main} writes now', { main }), reason);
  }
  return dataOnItsWay(evaluated);
}

/** Answers for a cluster in which a second server receives what main writes. */
function dataOnItsWay({ facts, findings }: Evaluated): Reply {
  const { main, durability, takeOver } = facts;
  const behind = findings.find(({ code }) => code === 'behind');
  const copy = goodCopy(facts);
  if (behind !== undefined && behind.params['lost_seconds'] !== 0) {
    // Round up to 0.1 s, like the verdict: a loss must not appear as "0 s".
    const lag = { lag_ms: Math.ceil(Number(behind.params['lost_seconds']) * 10) * 100 };
    const reason = inTurn(behind, facts.areSalesSafe === true ? say('No confirmed sale is among them.') : null);
    return reply('behind', behind.params, say('Yes, up to {lag_ms} of writes', lag), reason);
  }
  if (durability === 'sync' && copy !== undefined) {
    const reason = say('A write counts as saved only when a second server has it on disk, too.');
    return reply('sync', {}, say('No'), reason);
  }
  if (durability === 'degraded') {
    const reason = say('Writes should wait for a second server, but they do not wait now.');
    return reply('degraded', {}, say('Yes, the newest writes'), reason);
  }
  if (durability === 'unknown') {
    const reason = say('Only {main} sees whether its writes wait for a second server.', { main });
    return reply('not_seen_here', { main }, say('Perhaps the newest writes'), reason);
  }
  // Show the lag only if `takeOver` has no blockers. Otherwise this copy may lack more writes than its lag says.
  const lagSeconds = takeOver.blockers.length === 0 ? (copy?.lagSeconds ?? null) : null;
  const other = copy?.name ?? null;
  const lag = other === null || lagSeconds === null ? null : sayLagNow(other, lagSeconds);
  const params = { main, other, lag_seconds: lagSeconds, sales_safe: Number(facts.areSalesSafe === true) };
  if (facts.areSalesSafe === true) {
    const reason = say(
      '{main} confirms a sale only when a second server has it. The newest accounting and writes of other programs may be lost.',
      { main },
    );
    return reply('async', params, say('Yes, but no confirmed sale'), inTurn(reason, lag));
  }
  const reason = say('{main} may confirm a write before a second server has it.', { main });
  return reply('async', params, say('Yes, the newest writes'), inTurn(reason, lag));
}

function sayLagNow(other: string, lagSeconds: number): Phrase {
  return lagSeconds === 0
    ? say('{other} lacks nothing now.', { other })
    : say('{other} is {lag_ms} behind now.', { other, lag_ms: lagSeconds * 1_000 });
}

function canTwoWrite({ facts, findings }: Evaluated): Reply {
  const { self, main, copies, arbiter, takeOver } = facts;
  const find = (code: string) => findings.find((finding) => finding.code === code);
  const outside = find('promoted_outside');
  if (outside !== undefined) {
    return reply('promoted_outside', { self, main }, say('Two do now'), consequenceOf(outside));
  }
  if (find('split_brain') !== undefined) {
    const reason = say('They have met, and both have shut their writes.');
    return reply('split_brain', { self, main }, say('Two did'), reason);
  }
  if (copies.every(({ joining }) => joining !== null)) {
    return reply('alone', { main }, say('No'), say('Only {main} has the data.', { main }));
  }
  if (arbiter !== null) return canTwoWriteWithArbiter(facts);
  const isByHand = !takeOver.isOn || takeOver.hold !== null;
  // An admin has switched automatic failover off, or has paused it. A secondary that does not hear main may not know this.
  // Then it can still take over.
  if (isByHand && copies.every(({ answers }) => answers)) {
    const reason = say('Nobody takes over by itself. If you promote a second server while {main} lives, both write.', {
      main,
    });
    return reply('by_hand', { main }, say('Only if you promote a second one'), reason);
  }
  if (copies.every(({ hasWitnesses }) => hasWitnesses === true)) {
    const reason = say(
      'A secondary without a network does not take over. But if it still reaches a witness, and main at no address, a cut link looks like a dead server.',
    );
    return reply('cut_link', {}, say('Yes, if every path between them is cut'), reason);
  }
  const reason = say(
    'Without an arbiter, a cut link looks like a dead server. When the link is back, one of the two shuts its writes, and both keep their rows.',
  );
  return reply('cut_link', {}, say('Yes, if the link between them is cut'), reason);
}

function canTwoWriteWithArbiter({ main, self, arbiter }: VerdictFacts): Reply {
  if (arbiter?.guardAlive === false) {
    const reason = say("The guard beside {self}'s PostgreSQL does not run, so nobody would shut its writes in time.", {
      self,
    });
    return reply('guard_dead', { self }, say("Yes, if {self}'s panel hangs", { self }), reason);
  }
  if (arbiter?.state === 'away') {
    const reason = say('The arbiter does not answer. {main} writes only while every secondary promises to wait.', {
      main,
    });
    return reply('promised', { main }, say('No'), reason);
  }
  return reply('lease', {}, say('No'), say('The arbiter gives the right to write to one server at a time.'));
}

function whatIsNotCovered({ facts: { arbiter, durability } }: Evaluated): Reply {
  const mistakes = say('What is deleted on one server is deleted on all: keep backups.');
  // A paused machine does not notice that its lease has ended (docs/arbiter.md).
  const frozen =
    arbiter === null || durability === 'sync'
      ? null
      : say('A machine that was paused as a whole may accept writes for a moment when it goes on.');
  const params = { has_arbiter: arbiter === null ? 0 : 1, is_sync: durability === 'sync' ? 1 : 0 };
  return reply('mistakes', params, say('Mistakes, and files beside the database'), inTurn(mistakes, frozen));
}
