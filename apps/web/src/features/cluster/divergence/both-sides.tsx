import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { Parting } from '@proxpanel/contracts/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import { Tabs } from 'radix-ui';
import { Card } from '../../../ui/card.tsx';
import { countText, dateTimeText } from '../../../ui/format.ts';
import { Said, sentenceIn } from '../said.tsx';
import { CompareRows } from './compare-rows.tsx';
import { ListCard } from './lost-rows.tsx';
import { SideList } from './side-list.tsx';
import { countOf, figureNames, sidesOf, type Side } from './sides.ts';

/**
 * Shows the same figures for both servers, and the rows that only each one has. On a narrow screen, each server has a tab. Nothing
 * here says which server is right.
 */
export function BothSides({ status, parting }: { status: ClusterStatus; parting: Parting | null }) {
  const sides = sidesOf(status, parting);
  const known = figureNames().map((_name, index) => sides.some(({ figures }) => figures[index] !== null));
  return (
    <Tabs.Root defaultValue={String(sides[0]?.id)} className="flex min-w-0 flex-col gap-3">
      <Card title={t`What each side holds`}>
        <div className="flex flex-col gap-3">
          <Parted status={status} parting={parting} />
          <SideTable sides={sides} known={known} />
          {parting === null ? null : <CompareRows status={status} parting={parting} />}
        </div>
      </Card>
      <DifferenceBar sides={sides} />
      {sides.map((side) => (
        <Tabs.Content
          key={side.id}
          value={String(side.id)}
          forceMount
          className="flex flex-col gap-3 max-md:data-[state=inactive]:hidden md:contents"
        >
          <SideList side={side} known={known} />
          {side.list === null ? null : <ListCard list={side.list} />}
        </Tabs.Content>
      ))}
    </Tabs.Root>
  );
}

function Parted({ status: { divergence }, parting }: { status: ClusterStatus; parting: Parting | null }) {
  const lsn = parting?.fork_lsn ?? divergence?.fork_lsn ?? null;
  const time = parting?.at == null ? null : dateTimeText(parting.at);
  return (
    <p className="max-w-prose text-muted empty:hidden">
      {divergence === null ? null : (
        <>
          <Said of={sentenceIn(divergence, 'reason')} />{' '}
          {t`This was found ${{ time: dateTimeText(divergence.at) }}.`}{' '}
        </>
      )}
      {lsn === null ? null : time === null ? (
        <Trans>
          Their histories part at <bdi className="font-mono text-sm">{lsn}</bdi>.
        </Trans>
      ) : (
        <Trans>
          Their histories parted {time}, at <bdi className="font-mono text-sm">{lsn}</bdi>.
        </Trans>
      )}
    </p>
  );
}

/** The tabs stay in view while the admin reads the rows of one server, and say how many rows each server has. */
function DifferenceBar({ sides }: { sides: readonly Side[] }) {
  return (
    <Tabs.List
      aria-label={t`What each side holds`}
      className="sticky top-0 z-10 -my-1.5 grid grid-cols-2 gap-1.5 bg-canvas py-1.5 md:hidden"
    >
      {sides.map(({ id, name, list }) => (
        <Tabs.Trigger
          key={id}
          value={String(id)}
          className="min-h-(--control) min-w-0 rounded-md border border-line px-2.5 py-1.5 text-start data-[state=active]:border-b-4 data-[state=active]:border-line-strong data-[state=active]:bg-surface data-[state=inactive]:pb-2.25"
        >
          <span className="block truncate font-semibold">
            <bdi>{name}</bdi>
          </span>{' '}
          <span className="block text-sm text-muted">
            {list === null ? t`not listed yet` : t`Own rows: ${{ count: countText(countOf(list)) }}`}
          </span>
        </Tabs.Trigger>
      ))}
    </Tabs.List>
  );
}

function SideTable({ sides, known }: { sides: readonly Side[]; known: readonly boolean[] }) {
  return (
    <table className="w-full table-fixed text-start max-md:hidden">
      <caption className="sr-only">{t`What each side holds`}</caption>
      <thead>
        <tr className="align-bottom">
          <th scope="col" className="w-[28%]">
            <span className="sr-only">{t`Figure`}</span>
          </th>
          {sides.map(({ name, isHere, doing }) => (
            <th key={name} scope="col" className="ps-4 pb-2.5 text-start font-normal">
              <span className="block text-lg font-semibold break-words">
                <bdi>{name}</bdi>
              </span>
              <span className="text-sm text-muted">
                {doing}
                {isHere ? <> · {t`you are here`}</> : null}
              </span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody className="divide-y divide-line border-t border-line align-top">
        {figureNames().map((figure, index) =>
          known[index] !== true ? null : (
            <tr key={figure}>
              <th scope="row" className="py-2 text-start font-normal text-muted">
                {figure}
              </th>
              {sides.map(({ name, figures }) => (
                <td key={name} className="py-2 ps-4 break-words">
                  {figures[index] ?? <span className="text-muted">{t`not known here`}</span>}
                </td>
              ))}
            </tr>
          ),
        )}
      </tbody>
    </table>
  );
}
