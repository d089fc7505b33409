import type { Phrase, Said } from '@proxpanel/contracts/messages/say';
import type { VerdictFacts } from './facts.ts';
import type { Finding, VerdictParams } from './rule.ts';

/** The questions of the page Protection, in its order (docs/verdict.md#what-holds-now). */
export type Question = 'data_lost' | 'two_writers' | 'without_writes' | 'who_decides' | 'not_covered';

export interface Reply {
  readonly code: string;
  readonly params: VerdictParams;
  /** The answer in a few words. */
  readonly answer: Phrase;
  /** Why this is the answer, in one or two sentences. */
  readonly reason: Phrase;
}

/** The answer to one question, in English, and what each of its two texts was made from (`say.ts`). */
export interface Answer extends Reply {
  readonly question: Question;
  readonly answer: string;
  readonly answer_said?: Said | undefined;
  readonly reason: string;
  readonly reason_said?: Said | undefined;
}

/** What the answers are made from: the facts of the verdict, and what the verdict has found in them. */
export interface Judged {
  readonly facts: VerdictFacts;
  /** The headline of the verdict, and then its other findings. */
  readonly findings: readonly Finding[];
}
