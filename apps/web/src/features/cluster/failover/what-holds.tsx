import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Answer } from '@proxpanel/contracts/health/verdict';
import { Link } from 'react-router';
import { ActRow } from '../../../ui/act-row.tsx';
import { Said, sentenceIn } from '../said.tsx';

/** Each question links to the setting that changes its answer. */
const asked = (): Record<Answer['question'], { words: string; to: string }> => ({
  data_lost: { words: t`Can data be lost?`, to: '#durability' },
  two_writers: { words: t`Can two servers write?`, to: '#arbiter' },
  without_writes: { words: t`How long without writes?`, to: '#timers' },
  who_decides: { words: t`Who decides?`, to: '#automatic-failover' },
  not_covered: { words: t`What is not covered?`, to: '#not-replicated' },
});

/** Answers five questions for the case that main is lost. The server answers them from the verdict's facts (docs/verdict.md). */
export function WhatHolds({ status: { answers } }: { status: ClusterStatus }) {
  if (answers.length === 0) return null;
  const list = (
    <dl className="flex max-w-prose flex-col gap-3">
      {answers.map((answer) => (
        <Question key={answer.question} answer={answer} />
      ))}
    </dl>
  );
  return <ActRow title={t`If main is lost`} details={list}>{t`What to expect`}</ActRow>;
}

function Question({ answer }: { answer: Answer }) {
  const { words, to } = asked()[answer.question];
  return (
    <div>
      <dt>
        <Link to={to} className="font-medium underline underline-offset-2">
          {words}
        </Link>
      </dt>
      <dd>
        <Said of={sentenceIn(answer, 'answer')} />
      </dd>
      <dd className="text-muted">
        <Said of={sentenceIn(answer, 'reason')} />
      </dd>
    </div>
  );
}
