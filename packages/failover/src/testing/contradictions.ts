import type { Answer } from '@proxpanel/contracts/health/verdict';

/** What the verdict promises in words, and which answer under "If main is lost" then must stand beside it. */

interface Promised {
  readonly said: RegExp;
  readonly question: Answer['question'];
  /** The beginning of the answer. `$1` is the first group of `said`. */
  readonly answer: string;
}

export const PROMISED: readonly Promised[] = [
  { said: /takes over in about ([\d.]+ \w+(?: \d+ s)?)/, question: 'without_writes', answer: 'About $1' },
  { said: /lost(?: now)?, ([\w ]+) takes over in about/, question: 'who_decides', answer: '$1, by itself' },
  { said: /(?:\.|, and) ([\w ]+) takes over by itself at/, question: 'who_decides', answer: '$1, by itself' },
  {
    said: /nobody takes over by itself|does not take over|[Nn]obody can take over/,
    question: 'who_decides',
    answer: 'You',
  },
  { said: /writes stop until somebody|you decide\./, question: 'who_decides', answer: 'You' },
  { said: /(?<!Perhaps )[Nn]obody can save(?!\. Bring)/, question: 'without_writes', answer: 'Nobody can write now' },
  { said: /nothing that was saved is lost/, question: 'data_lost', answer: 'No' },
  { said: /with all confirmed sales/, question: 'data_lost', answer: 'Yes, but no confirmed sale' },
  { said: /No confirmed sale is among them/, question: 'data_lost', answer: 'Yes, up to' },
  { said: /newest ones may be lost/, question: 'data_lost', answer: 'Yes' },
  { said: /up to ([\d.]+ \w+) of writes are lost/, question: 'data_lost', answer: 'Yes, up to $1 of writes' },
  { said: /[Tt]he arbiter gives the right to write to one server at a time/, question: 'two_writers', answer: 'No' },
  { said: /two servers may write/, question: 'two_writers', answer: 'Yes' },
];

/** Returns the answers that do not say what the verdict says, each with the words that it contradicts. */
export function contradictions(verdict: string, answers: readonly Answer[]): string[] {
  return PROMISED.flatMap(({ said, question, answer }) => {
    const match = said.exec(verdict);
    const given = answers.find((each) => each.question === question)?.answer ?? '';
    if (match === null || answers.length === 0) return [];
    const wanted = answer.replace('$1', match[1] ?? '');
    return given.startsWith(wanted) ? [] : [`"${match[0]}" beside "${given}"`];
  });
}
