/** The status' `cluster.promises`: its `answers` as plain English texts, for programs that only print them. */
import type { Answer } from '@proxpanel/contracts/health/verdict';

const QUESTIONS: Readonly<Record<Answer['question'], string>> = {
  data_lost: 'Can data be lost?',
  two_writers: 'Can two servers take writes?',
  without_writes: 'How long are there no writes if main is lost?',
  who_decides: 'Who decides on a failover?',
  not_covered: 'What is not covered?',
};

export function promisesOf(answers: readonly Answer[]): string[] {
  return answers.map(({ question, answer, reason }) => `${QUESTIONS[question]} ${answer}. ${reason}`);
}
