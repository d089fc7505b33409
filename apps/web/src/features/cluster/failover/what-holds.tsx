import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Answer } from '@proxpanel/contracts/health/verdict';
import { Link } from 'react-router';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { ActRow, ActRows } from '../../../ui/act-row.tsx';
import { Card, CARD_LINK_CLASS } from '../../../ui/card.tsx';
import { Said, sentenceIn } from '../said.tsx';

interface Asked {
  words: string;
  /** The name of the place with the details, where an admin can often change the answer. */
  place: string;
  to: string;
}

const asked = (): Record<Answer['question'], Asked> => ({
  data_lost: { words: t`Can data be lost?`, place: t`Durability`, to: '#durability' },
  two_writers: { words: t`Can two servers write?`, place: t`Arbiter`, to: '#arbiter' },
  without_writes: { words: t`How long without writes?`, place: t`Timers`, to: `${CLUSTER_TAB}/configure` },
  who_decides: { words: t`Who decides?`, place: t`Automatic failover`, to: '#automatic-failover' },
  not_covered: { words: t`What is not covered?`, place: t`Compare`, to: '#not-replicated' },
});

/** Answers five questions for the case that main is lost. The server answers them from the verdict's facts (docs/verdict.md). */
export function WhatHolds({ status: { answers } }: { status: ClusterStatus }) {
  if (answers.length === 0) return null;
  return (
    <Card title={t`If main is lost`}>
      <ActRows>
        {answers.map((answer) => (
          <Row key={answer.question} answer={answer} />
        ))}
      </ActRows>
    </Card>
  );
}

function Row({ answer }: { answer: Answer }) {
  const { words, place, to } = asked()[answer.question];
  const link = to.startsWith('#') ? (
    <a href={to} className={CARD_LINK_CLASS}>
      {place}
    </a>
  ) : (
    <Link to={to} className={CARD_LINK_CLASS}>
      {place}
    </Link>
  );
  return (
    <ActRow title={words} help={<Said of={sentenceIn(answer, 'reason')} />} act={link}>
      <Said of={sentenceIn(answer, 'answer')} />
    </ActRow>
  );
}
