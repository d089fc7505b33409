import type { Sentence } from '@proxpanel/contracts/messages/say';

/**
 * One reason why something is not possible: a code from a fixed list for programs, and one sentence for people
 * (docs/decisions.md#reasons-not-booleans).
 */
export interface Reason<Code extends string = string> extends Sentence {
  readonly code: Code;
}
