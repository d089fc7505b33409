/** Test data: what the server answers under "If main is lost". */
import type { Answer } from '@proxpanel/contracts/health/verdict';

const MAIN = 'DC1 Primary';
const OTHER = 'DC2 Secondary';

/** The answers in a healthy cluster without an arbiter. */
export const healthyAnswers: Answer[] = [
  {
    question: 'data_lost',
    code: 'async',
    params: { main: MAIN, other: OTHER, lag_seconds: 0, sales_safe: 1 },
    answer: 'Yes, but no confirmed sale',
    reason: `${MAIN} confirms a sale only when a second server has it. The newest accounting and writes of other programs may be lost. ${OTHER} lacks nothing now.`,
  },
  {
    question: 'two_writers',
    code: 'cut_link',
    params: {},
    answer: 'Yes, if the link between them is cut',
    reason:
      'Without an arbiter, a cut link looks like a dead server. When the link is back, one of the two shuts its writes, and both keep their rows.',
  },
  {
    question: 'without_writes',
    code: 'by_itself',
    params: { main: MAIN, other: OTHER, after_ms: 120_000, has_arbiter: 0 },
    answer: 'About 2 min',
    reason: `${MAIN} must be silent on every path for this long before it counts as lost.`,
  },
  {
    question: 'who_decides',
    code: 'by_itself',
    params: { main: MAIN, other: OTHER, after_ms: 120_000, has_arbiter: 0 },
    answer: `${OTHER}, by itself`,
    reason: 'You can promote it earlier, or hold automatic failover.',
  },
  {
    question: 'not_covered',
    code: 'mistakes',
    params: { has_arbiter: 0, is_sync: 0 },
    answer: 'Mistakes, and files beside the database',
    reason: 'What is deleted on one server is deleted on all: keep backups.',
  },
];

/** The answers of a secondary that takes over in about a minute. */
export const answersWhileLost: Answer[] = healthyAnswers.map((answer) => {
  switch (answer.question) {
    case 'data_lost':
      return {
        ...answer,
        code: 'main_lost',
        answer: `Perhaps what ${MAIN} wrote last`,
        reason: 'This server has everything that main had written up to 03:12:04.',
      };
    case 'without_writes':
      return {
        ...answer,
        answer: 'Until 03:14:04',
        reason: `${OTHER} takes over then, unless ${MAIN} is heard before.`,
      };
    default:
      return answer;
  }
});
