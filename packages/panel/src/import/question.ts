import { SpokenError } from '@proxpanel/contracts/fault';
import type { ImportQuestion } from '@proxpanel/contracts/panel/subscriber-import';

/** Stops the reading of a file that can be read in several ways. The import reports the question. */
export class AmbiguousFile extends SpokenError {
  readonly question: ImportQuestion;

  constructor(question: ImportQuestion) {
    super(question);
    this.question = question;
  }
}
