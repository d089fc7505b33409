import { t } from '@lingui/core/macro';
import type { LostRowList, Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useAddedRows, useLostRowLists } from '../../../api/lost-rows.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card, Fact } from '../../../ui/card.tsx';
import { bytesText, dateTimeText } from '../../../ui/format.ts';
import { Said, sentenceIn } from '../said.tsx';
import { CompareRows } from './compare-rows.tsx';
import { listedText, sidesOf, type Side } from './sides.ts';

/** Shows what only each of the two servers has. Nothing here says which server is right. */
export function BothSides({ status, parting }: { status: ClusterStatus; parting: Parting | null }) {
  const sides = sidesOf(status, parting);
  const { divergence } = status;
  const since = parting?.at == null ? null : t`since ${{ time: dateTimeText(parting.at) }}`;
  return (
    <Card title={t`What differs`} beside={<span className="text-sm text-muted">{since}</span>}>
      <div className="flex flex-col gap-3">
        <div className="grid gap-3 md:grid-cols-2">
          {sides.map((side) => (
            <OneSide key={side.node.id} {...side} />
          ))}
        </div>
        {parting === null ? null : <CompareRows status={status} parting={parting} />}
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

function OneSide({ node, list, rows, tookOverAt, lastWrite }: Side) {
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
          <span className={rows === null ? 'text-lg text-muted' : 'text-lg font-semibold'}>
            {list === null ? t`Not compared yet` : <RemainingRows list={list} />}
          </span>
        </Fact>
        {tookOverAt === null ? null : <Fact label={t`Became main`}>{dateTimeText(tookOverAt)}</Fact>}
        {lastWrite === null ? null : <Fact label={t`Last write`}>{lastWrite}</Fact>}
        {list !== null && takesWrites === true ? <Fact label={t`Compared`}>{dateTimeText(list.made_at)}</Fact> : null}
      </dl>
    </section>
  );
}

function RemainingRows({ list }: { list: LostRowList }) {
  // The rows of a comparison cannot be added.
  const isAddable = useLostRowLists().data?.lists.some(({ id }) => id === list.id) === true;
  const { data } = useAddedRows(list.id, isAddable);
  return <>{listedText(list, data?.counts)}</>;
}
