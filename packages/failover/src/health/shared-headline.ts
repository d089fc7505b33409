/** Servers that hear each other show the same headline: the most harmful one of all (docs/verdict.md#the-headline). */
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { SharedHeadline } from '@proxpanel/contracts/health/shared-verdict';
import type { Finding, Verdict, VerdictAct } from '@proxpanel/contracts/health/verdict';
import { inFields, inTurn, say } from '@proxpanel/contracts/messages/say';
import { CONDITION_CODES, traitsOf } from './conditions.ts';
import { compareHarm, compareRanks } from './harm.ts';

/** These buttons act on the server whose page is open. */
const LOCAL_ACTS: readonly (VerdictAct | undefined)[] = [
  'promote',
  'claim_main',
  'allow_async',
  'sell_anyway',
  'copy_command',
  'leave',
];

/**
 * Returns a headline as another server can show it. A command stays here, because the server that shows one must have built it
 * (docs/safety.md#root). null: nothing is wrong.
 */
export function shareHeadline(
  condition: Condition,
  self: { readonly nodeId: number; readonly name: string },
): SharedHeadline | null {
  const { code, level, rank, since, node_id: nodeId, subject, act, consequence, consequence_said: said } = condition;
  if (level === null || rank === 'none' || level === 'by_hand' || level === 'unprotected') return null;
  if (traitsOf(code).isReport === true && level !== 'act_now') return null;
  const params = { ...condition.params, command: null };
  const isUnnamed = nodeId === self.nodeId && !condition.sentence.includes(self.name);
  const sentence = isUnnamed
    ? say('On {name}: {finding}', { name: self.name, finding: inTurn(condition) })
    : inTurn(condition);
  const shared = { code, level, rank, since, node_id: nodeId, subject, seen_by: self.nodeId, ...sentence };
  if (!LOCAL_ACTS.includes(act?.code)) return { ...shared, params, act, consequence, consequence_said: said };
  return {
    ...shared,
    params: { ...params, node_id: self.nodeId },
    act: { code: 'look_at_server' },
    ...inFields('consequence', say("The next step is on {name}'s page.", self)),
  };
}

/** Every server must find the same order. A server knows its own state better than the others do. */
function compareHeadlines(one: SharedHeadline, other: SharedHeadline): number {
  const hearsay = ({ node_id: nodeId, seen_by: seenBy }: SharedHeadline): number => Number(nodeId !== seenBy);
  const place = ({ code }: SharedHeadline): number => CONDITION_CODES.indexOf(code);
  return (
    compareHarm(one, other) || hearsay(one) - hearsay(other) || place(one) - place(other) || one.seen_by - other.seen_by
  );
}

/** Returns the headline of another server that replaces the own one. null: none does. */
export function chooseHeadline(own: SharedHeadline | null, others: readonly SharedHeadline[]): SharedHeadline | null {
  // These last only seconds, in which the members do not ask each other.
  if (own?.level === 'changing' && own.rank === 'no_writer') return null;
  const [first] = others.toSorted(compareHeadlines);
  if (first === undefined || own === null) return first ?? null;
  const isSame =
    own.sentence === first.sentence ||
    (own.code === first.code && own.node_id === first.node_id && own.level === first.level);
  return isSame || compareHeadlines(own, first) < 0 ? null : first;
}

/** The own findings follow it, except a promise of protection that it contradicts. */
export function withHeadline({ also, ...own }: Verdict, headline: SharedHeadline): Verdict {
  const { code, level, rank, since, params, sentence, said, consequence, act, seen_by: seenBy } = headline;
  const finding: Finding = { code, level, rank, since, params, sentence, said, consequence, act, seen_by: seenBy };
  const isUnprotected = compareRanks(headline, { rank: 'paused' }) <= 0;
  const findings = [own, ...also].filter(
    (each) => !isUnprotected || each.level !== 'protected' || each.act?.code !== 'promote',
  );
  return { ...finding, consequence_said: headline.consequence_said, also: findings };
}
