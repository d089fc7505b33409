import type { Finding, VerdictParams } from '@proxpanel/contracts/health/verdict';
import type { Phrase } from '@proxpanel/contracts/messages/say';
import type { VerdictFacts } from './facts.ts';

export interface Reply {
  readonly code: string;
  readonly params: VerdictParams;
  /** The answer in a few words. */
  readonly answer: Phrase;
  /** Why this is the answer, in one or two sentences. */
  readonly reason: Phrase;
}

/** What the answers are made from: the facts of the verdict, and what the verdict has found in them. */
export interface Evaluated {
  readonly facts: VerdictFacts;
  /** The headline of the verdict, and then its other findings. */
  readonly findings: readonly Finding[];
}
