import { inFields, withoutCommand, type Phrase, type Said, type Sentence } from './say.ts';
import type { VerdictFacts } from './verdict-facts.ts';

/** How urgent the state of the cluster is (docs/verdict.md#levels). */
export type VerdictLevel = 'protected' | 'by_hand' | 'at_risk' | 'act_now' | 'unprotected' | 'changing' | 'no_news';

/** The next thing that a person can do. The page has one button or link for each. */
export type VerdictAct =
  | 'promote'
  | 'claim_main'
  | 'allow_async'
  | 'acknowledge_failover'
  | 'go_on_with_list'
  | 'end_hold'
  | 'switch_on'
  | 'compare'
  | 'look_at_server'
  | 'look_at_arbiter'
  | 'look_at_updates'
  | 'copy_command'
  | 'show_join'
  | 'leave'
  | 'set_up';

/** The facts of a row, for programs. Their names end with the unit. None of them is a sentence. */
export type VerdictParams = Readonly<Record<string, string | number | readonly string[] | null>>;

export interface Finding extends Sentence {
  readonly code: string;
  readonly level: VerdictLevel;
  /** ISO 8601. null: not known. */
  readonly since: string | null;
  readonly params: VerdictParams;
  /** What the sentence means for the admin. Empty: the sentence already says it. */
  readonly consequence: string;
  /** What `consequence` was made from, as `said` is for the sentence. */
  readonly consequence_said?: Said | undefined;
  readonly act: { readonly code: VerdictAct } | null;
}

/**
 * What a row is about. While main itself has a problem or a change of main runs, the verdict leaves out the topics `copy`
 * and `failover`. Those problems follow from main's problem, or the sentence about main already names them.
 */
export type Topic = 'main' | 'copy' | 'failover' | 'rest';

export interface VerdictRow {
  readonly code: string;
  /** One level, or two: the usual one, and `protected` for a note or `act_now` for the worst case. */
  readonly levels: readonly VerdictLevel[];
  readonly topic: Topic;
  /**
   * Returns what the row says about these facts. null: the row does not apply now. `since` returns when this server first
   * saw that the row with this code applies (ISO 8601).
   */
  readonly find: (facts: VerdictFacts, since: (code: string) => string | null) => Finding | null;
}

/** What the sentences of a row need: its params, and sentences of other parts. */
type RowValues = Readonly<Record<string, VerdictParams[string] | Sentence>>;

interface RowParts<Params extends RowValues> {
  readonly code: string;
  readonly level: VerdictLevel;
  /** If this returns true, the level is `act_now`, and `level` is not used. */
  readonly isUrgent?: (params: Params) => boolean;
  /** If this returns true, the row is only a note: its level is `protected`, and it is never the headline. */
  readonly isNote?: (params: Params) => boolean;
  readonly topic: Topic;
  readonly act: VerdictAct | null | ((facts: VerdictFacts) => VerdictAct | null);
  readonly when: (facts: VerdictFacts) => Params | null;
  /**
   * Returns when the problem began, if a fact tells that. If this is missing or returns null, the time when this server
   * first saw the problem is used.
   */
  readonly since?: (facts: VerdictFacts) => string | null;
  readonly words: (params: Params, since: string | null) => readonly [sentence: Phrase, consequence?: Phrase | null];
}

/**
 * Makes one row of the verdict's table. If its sentences name a command, the command becomes the param `command` and the next
 * act, unless the row has a better one. So no sentence of the verdict contains a command.
 */
export function row<Params extends RowValues>(parts: RowParts<Params>): VerdictRow {
  const { code, level, isUrgent, isNote, topic, act } = parts;
  const others = [
    ...(isNote === undefined ? [] : (['protected'] as const)),
    ...(isUrgent === undefined ? [] : (['act_now'] as const)),
  ];
  return {
    code,
    levels: [level, ...others],
    topic,
    find: (facts, firstSeen) => {
      const params = parts.when(facts);
      if (params === null) return null;
      const since = parts.since?.(facts) ?? firstSeen(code);
      const [headline, meaning] = parts.words(params, since);
      const sentence = withoutCommand(headline);
      const consequence = withoutCommand(meaning ?? '');
      const command = sentence.command ?? consequence.command;
      const wanted = typeof act === 'function' ? act(facts) : act;
      // The page always has the button "Promote to Main", too.
      const isSolvedByCommand = command !== null && (wanted === null || wanted === 'promote');
      const next = isSolvedByCommand ? 'copy_command' : wanted;
      return {
        code,
        params: { ...withoutSentences(params), ...(isSolvedByCommand ? { command } : {}) },
        since,
        ...sentence.rest,
        ...inFields('consequence', consequence.rest),
        level: isUrgent?.(params) === true ? 'act_now' : isNote?.(params) === true ? 'protected' : level,
        act: next === null ? null : { code: next },
      };
    },
  };
}

function withoutSentences(values: RowValues): VerdictParams {
  const isParam = (entry: [string, RowValues[string]]): entry is [string, VerdictParams[string]] =>
    entry[1] === null || typeof entry[1] !== 'object' || !('sentence' in entry[1]);
  return Object.fromEntries(Object.entries(values).filter(isParam));
}

/** Returns the consequence of a finding as a sentence of its own. */
export function consequenceOf({ consequence, consequence_said: said }: Finding): Sentence {
  return { sentence: consequence, said };
}
