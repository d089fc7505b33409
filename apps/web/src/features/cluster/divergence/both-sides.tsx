import { t } from '@lingui/core/macro';
import type { Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { shownFault } from '../../../api/faults.ts';
import { useComparison, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Button } from '../../../ui/button.tsx';
import { Card, Fact } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { bytesText, dateTimeText } from '../../../ui/format.ts';
import { Said, sentenceIn } from '../said.tsx';
import { differenceOf, missingText, type Side } from './sides.ts';

interface BothSidesProps {
  title: string;
  status: ClusterStatus;
  parting: Parting | null;
  sides: readonly Side[];
}

/** Shows what only each of the two servers has. */
export function BothSides({ title, status, parting, sides }: BothSidesProps) {
  const { divergence } = status;
  const isSplit = differenceOf(status) === 'split';
  const listed = parting?.lists.length ?? 0;
  // A diverged server makes its list by itself, and main's list is of no use before that.
  const mayCompare = parting !== null && (isSplit ? listed < 2 : listed > 0) && status.join?.finished !== false;
  const comparison = useComparison(mayCompare && listed < 2);
  const again = (
    <Button compact busy={comparison.isFetching} onClick={() => void comparison.refetch()}>
      {comparison.isFetching ? t`Comparing…` : t`Compare again`}
    </Button>
  );
  return (
    <Card title={title} beside={<Since sides={sides} />} aside={mayCompare ? again : null}>
      <div className="flex flex-col gap-3">
        <div className="grid gap-3 md:grid-cols-2">
          {sides.map((side) => (
            <OneSide
              key={side.node.id}
              {...side}
              list={side.list ?? (parting?.preview?.node_id === side.node.id ? parting.preview : null)}
            />
          ))}
        </div>
        <FormFault fault={shownFault(comparison.error)} />
        <details className="text-sm">
          <summary className="min-h-(--touch) cursor-pointer content-center text-muted">{t`Technical details`}</summary>
          <dl className="my-2 grid gap-3 md:grid-cols-3">
            <Fact label={t`Fork position`}>
              <bdi className="font-mono">{parting?.fork_lsn ?? divergence?.fork_lsn ?? t`Unknown`}</bdi>
            </Fact>
            {sides.map(({ node, term, bytes }) => (
              <Fact key={node.id} label={node.display_name}>
                {t`Term`}: {term ?? t`Unknown`} · {t`WAL since the fork`}:{' '}
                {bytes === null ? t`Unknown` : bytesText(bytes)}
              </Fact>
            ))}
          </dl>
          {divergence === null ? null : <Said of={sentenceIn(divergence, 'reason')} />}
        </details>
      </div>
    </Card>
  );
}

/** The time of the oldest row. The promotion is no such time: the old main wrote its own rows from the moment of the cut. */
function Since({ sides }: Pick<BothSidesProps, 'sides'>) {
  const [oldest] = sides.flatMap(({ list }) => list?.tables.flatMap(({ oldest_at: at }) => at ?? []) ?? []).sort();
  if (oldest === undefined) return null;
  return <span className="text-sm text-muted">{t`since ${{ time: dateTimeText(oldest) }}`}</span>;
}

function OneSide({ node, list, tookOverAt, lastWrite }: Side) {
  const { missing, changes } = useRowOutcomes(list);
  const { display_name: name, takes_writes: takesWrites } = node;
  return (
    <section aria-label={name} className="min-w-0 rounded-md border border-line p-3.5">
      <div className="flex flex-wrap items-center gap-2">
        <h3 className="min-w-0 font-semibold break-words">
          <bdi>{name}</bdi>
        </h3>
        <Badge>{takesWrites === null ? t`Not heard now` : takesWrites ? t`Takes writes` : t`Read-only`}</Badge>
        {node.is_self ? <span className="text-sm text-muted">{t`you are here`}</span> : null}
      </div>
      <dl className="mt-2.5 grid grid-cols-2 gap-2.5">
        <Fact wide label={t`Only on ${name}`}>
          <span className={list === null ? 'text-lg text-muted' : 'text-lg font-semibold'}>
            {list === null ? t`Not compared yet` : missingText(list, missing, changes.missing)}
          </span>
        </Fact>
        {tookOverAt === null ? null : <Fact label={t`Became main`}>{dateTimeText(tookOverAt)}</Fact>}
        {lastWrite === null ? null : <Fact label={t`Last write`}>{lastWrite}</Fact>}
        {list !== null && takesWrites === true ? <Fact label={t`Compared`}>{dateTimeText(list.made_at)}</Fact> : null}
      </dl>
    </section>
  );
}
