import { t } from '@lingui/core/macro';
import type { Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { shownFault } from '../../../api/faults.ts';
import { useComparison } from '../../../api/lost-rows.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Button } from '../../../ui/button.tsx';
import { Fact } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { bytesText, dateTimeText } from '../../../ui/format.ts';
import { Said, sentenceIn } from '../said.tsx';
import { differenceOf, type Side } from './sides.ts';

interface BothSidesProps {
  status: ClusterStatus;
  parting: Parting | null;
  sides: readonly Side[];
}

/** Has the lists made that no server makes by itself. null: nothing can be compared now. */
export function useSidesComparison(
  status: ClusterStatus,
  parting: Parting | null,
): ReturnType<typeof useComparison> | null {
  const isSplit = differenceOf(status) === 'split';
  const listed = parting?.lists.length ?? 0;
  // A diverged server makes its list by itself, and main's list is of no use before that.
  const mayCompare = parting !== null && (isSplit ? listed < 2 : listed > 0) && status.join?.finished !== false;
  const comparison = useComparison(mayCompare && listed < 2);
  return mayCompare ? comparison : null;
}

/** Shows when and where the histories of the two servers part. */
export function BothSides({ status, parting, sides }: BothSidesProps) {
  const { divergence } = status;
  const comparison = useSidesComparison(status, parting);
  return (
    <div className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <h2 className="font-semibold">{t`What differs`}</h2>
        <Since sides={sides} />
        {comparison === null ? null : (
          <Button className="ms-auto" busy={comparison.isFetching} onClick={() => void comparison.refetch()}>
            {comparison.isFetching ? t`Comparing…` : t`Compare again`}
          </Button>
        )}
      </div>
      <FormFault fault={shownFault(comparison?.error ?? null)} />
      <div className="grid gap-3 md:grid-cols-2">
        {sides.map((side) => (
          <OneSide key={side.node.id} {...side} />
        ))}
      </div>
      <dl>
        <Fact label={t`Fork position`}>
          <bdi className="font-mono">{parting?.fork_lsn ?? divergence?.fork_lsn ?? t`Unknown`}</bdi>
        </Fact>
      </dl>
      {divergence === null ? null : (
        <p className="text-sm text-muted">
          <Said of={sentenceIn(divergence, 'reason')} />
        </p>
      )}
    </div>
  );
}

/** The time of the oldest row. The promotion is no such time: the old main wrote its own rows from the moment of the cut. */
function Since({ sides }: Pick<BothSidesProps, 'sides'>) {
  const [oldest] = sides.flatMap(({ list }) => list?.tables.flatMap(({ oldest_at: at }) => at ?? []) ?? []).sort();
  if (oldest === undefined) return null;
  return <span className="text-sm text-muted">{t`since ${{ time: dateTimeText(oldest) }}`}</span>;
}

function OneSide({ node, list, tookOverAt, lastWrite, term, bytes }: Side) {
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
        <Fact label={t`Term`}>{term ?? t`Unknown`}</Fact>
        <Fact label={t`WAL since the fork`}>{bytes === null ? t`Unknown` : bytesText(bytes)}</Fact>
        {tookOverAt === null ? null : <Fact label={t`Became main`}>{dateTimeText(tookOverAt)}</Fact>}
        {lastWrite === null ? null : <Fact label={t`Last write`}>{lastWrite}</Fact>}
        {list !== null && takesWrites === true ? <Fact label={t`Compared`}>{dateTimeText(list.made_at)}</Fact> : null}
      </dl>
    </section>
  );
}
