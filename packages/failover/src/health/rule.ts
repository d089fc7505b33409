import type { Condition, ConditionCode } from '@proxpanel/contracts/health/conditions';
import type { Finding, VerdictAct, VerdictParams } from '@proxpanel/contracts/health/verdict';
import type { VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import { inFields, withoutCommand, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import type { VerdictFacts } from './facts.ts';
import type { BriefWording, Traits } from './traits.ts';

/**
 * Of the topics `main` and `copy`, only the true row with the highest rank counts, and of equals the first. `main` also suppresses `copy` and `failover`, because their
 * problems follow from main's.
 */
export type Topic = 'main' | 'copy' | 'failover' | 'rest';

/** Returns when this server first saw a condition (ISO 8601). null: not known. */
export type FirstSeen = (code: string, nodeId: number | null, subject: string | null) => string | null;

export interface VerdictRow extends Traits {
  readonly code: ConditionCode;
  readonly topic: Topic;
  /** Codes that explain this condition, unless they are about another secondary. `main` stands for that whole topic. */
  readonly suppressedBy?: readonly (ConditionCode | 'main')[] | undefined;
  /** Suppresses every condition about the same server, and none about another. */
  readonly explainsItsServer?: true;
  readonly find: (facts: VerdictFacts, firstSeen: FirstSeen) => Condition[];
}

/** What the sentences of a row need: its params, and sentences of other parts. */
type RowValues = Readonly<Record<string, VerdictParams[string] | Sentence>>;

interface RowParts<Params extends RowValues> extends Omit<VerdictRow, 'find'> {
  readonly level: VerdictLevel;
  /** If this returns true, the level is `act_now`, and `level` is not used. */
  readonly isUrgent?: (params: Params) => boolean;
  /** If this returns true, the row is only a note: its level is `protected`, and it is never the headline. */
  readonly isNote?: (params: Params) => boolean;
  /** The server that the condition is about, if the param `node_id` does not name it. */
  readonly node?: 'self' | 'main';
  readonly notice?: string | ((facts: VerdictFacts) => string | null);
  readonly act: VerdictAct | null | ((facts: VerdictFacts) => VerdictAct | null);
  /** A list gives one condition for each `node_id`. */
  readonly when: (facts: VerdictFacts) => Params | Params[] | null;
  /**
   * Returns when the problem began, if a fact tells that. If this is missing or returns null, the time when this server
   * first saw the problem is used.
   */
  readonly since?: (facts: VerdictFacts) => string | null;
  readonly words: (params: Params, since: string | null) => readonly [sentence: Phrase, consequence?: Phrase | null];
}

/** Only a row that never raises an alert may lack a `brief`. */
type Alerting =
  | { readonly level: Exclude<VerdictLevel, 'at_risk' | 'act_now'>; readonly isUrgent?: never }
  | { readonly brief: BriefWording };

/**
 * Makes one row of the verdict's table. If its sentences name a command, the command becomes the param `command` and the next
 * act, unless the row has a better one. So no sentence of the verdict contains a command.
 */
export function row<Params extends RowValues>(parts: RowParts<Params> & Alerting): VerdictRow {
  const {
    level: usualLevel,
    isUrgent,
    isNote,
    node,
    act,
    notice = null,
    when,
    since: sinceOf,
    words,
    ...declared
  } = parts;
  const { code, rank, urgentRank = rank } = declared;
  const conditionOf = (params: Params, facts: VerdictFacts, firstSeen: FirstSeen): Condition => {
    const { node_id: namedId, command: namedCommand } = params as RowValues;
    const nodeId = typeof namedId === 'number' ? namedId : ((node && facts.nodeIds?.[node]) ?? null);
    const since = sinceOf?.(facts) ?? firstSeen(code, nodeId, null);
    const level = isUrgent?.(params) === true ? 'act_now' : isNote?.(params) === true ? 'protected' : usualLevel;
    const [headline, meaning] = words(params, since);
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
      level,
      rank: level === 'act_now' ? urgentRank : level === 'protected' ? 'none' : rank,
      severity: level === 'act_now' ? 'critical' : level === 'at_risk' ? 'warning' : 'info',
      act: next === null ? null : { code: next },
      node_id: nodeId,
      subject: null,
      command: command ?? (typeof namedCommand === 'string' ? namedCommand : null),
      notice: typeof notice === 'function' ? notice(facts) : notice,
      suppressed_by: null,
    };
  };
  return {
    ...declared,
    find: (facts, firstSeen) => {
      const found = when(facts) ?? [];
      return (Array.isArray(found) ? found : [found]).map((params) => conditionOf(params, facts, firstSeen));
    },
  };
}

function withoutSentences(values: RowValues): VerdictParams {
  const isParam = (entry: [string, RowValues[string]]): entry is [string, VerdictParams[string]] =>
    entry[1] === null || typeof entry[1] !== 'object' || !('sentence' in entry[1]);
  return Object.fromEntries(Object.entries(values).filter(isParam));
}

/** Returns the consequence of a finding as a sentence of its own. */
export function consequenceOf({ consequence, consequence_said: said }: Omit<Finding, 'level'>): Sentence {
  return { sentence: consequence, said };
}
