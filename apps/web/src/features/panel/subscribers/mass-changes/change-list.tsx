import { t } from '@lingui/core/macro';
import { UNDO_DAYS, type MassChange, type MassChangeList } from '@proxpanel/contracts/panel/undo';
import { useState } from 'react';
import { notLoaded } from '../../../../api/not-loaded.ts';
import { useApiQuery } from '../../../../api/use-api-query.ts';
import { useWrites } from '../../../../api/writes.ts';
import { Banner } from '../../../../ui/banner.tsx';
import { Card } from '../../../../ui/card.tsx';
import { dateTimeText, unknownText } from '../../../../ui/format.ts';
import { NotLoaded } from '../../../../ui/loaded.tsx';
import { Pager, useCursorPages } from '../../../../ui/pager.tsx';
import { Table, type Column } from '../../../../ui/table.tsx';
import { WriteButton } from '../../../../ui/write-button.tsx';
import { actorText } from '../../actor-text.ts';
import { UndoDialog } from './undo-dialog.tsx';
import { extentText, kindWords } from './undo-words.ts';
import { daysText } from '../../mass-change-words.ts';

/** Lists the recent imports, bulk actions and other changes of many subscribers, newest first. */
export function ChangeList() {
  const pages = useCursorPages('changes');
  const list = useApiQuery('listMassChanges', { query: { cursor: pages.cursor } });
  const [chosen, setChosen] = useState<MassChange | null>(null);
  return (
    <Card title={t`Recent changes of many subscribers`}>
      <div className="flex flex-col gap-4">
        <p className="text-muted">{t`An undo puts the old values back, and keeps later changes, payments and renewals. You see a preview first.`}</p>
        {list.data === undefined || list.isError ? <NotLoaded {...notLoaded(list)} /> : null}
        {list.data === undefined ? null : <Changes list={list.data} onUndo={setChosen} />}
        <Pager pages={pages} next={list.data?.next ?? null} busy={list.isPlaceholderData} />
      </div>
      {chosen === null ? null : <UndoDialog change={chosen} onClose={() => setChosen(null)} />}
    </Card>
  );
}

function Changes({ list, onUndo }: { list: MassChangeList; onUndo: (change: MassChange) => void }) {
  const { reasons } = useWrites();
  if (!list.has_journal) {
    return (
      <Banner tone="warn" role="status">
        <p>{t`The change journal may have missed changes, so nothing can be undone. A backup has the older values.`}</p>
      </Banner>
    );
  }
  if (list.rows.length === 0)
    return (
      <p role="status">{t`No import, bulk action or SQL statement has changed many subscribers in the last ${{ days: daysText(UNDO_DAYS) }}.`}</p>
    );
  const columns: Column<MassChange>[] = [
    { key: 'what', title: t`What`, cell: (change) => <What change={change} /> },
    { key: 'actor', title: t`Who`, onlyWide: true, cell: (change) => <Who change={change} /> },
    { key: 'at', title: t`When`, onlyWide: true, cell: (change) => <When change={change} /> },
    {
      key: 'undo',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (change) => (
        <WriteButton compact reasons={reasons} onClick={() => onUndo(change)}>
          {t`Undo`}{' '}
          <span className="sr-only">
            {kindWords()[change.kind]} <When change={change} />
          </span>
        </WriteButton>
      ),
    },
  ];
  return <Table label={t`Changes`} columns={columns} rows={list.rows} rowKey={({ id }) => id} />;
}

function What({ change }: { change: MassChange }) {
  return (
    <div className="py-1 wrap-anywhere">
      <p className="font-medium">{kindWords()[change.kind]}</p>
      <p>{extentText(change)}</p>
      <p className="flex flex-wrap gap-x-3 text-sm text-muted md:hidden">
        <When change={change} /> <Who change={change} />
      </p>
      {change.undone_at === null ? null : (
        <p className="text-sm font-medium">{t`Undone on ${{ time: dateTimeText(change.undone_at) }}`}</p>
      )}
    </div>
  );
}

function Who({ change: { actor } }: { change: MassChange }) {
  return <bdi>{actor === null ? unknownText() : actorText(actor)}</bdi>;
}

function When({ change: { at } }: { change: MassChange }) {
  return (
    <time dateTime={at} className="whitespace-nowrap">
      {dateTimeText(at)}
    </time>
  );
}
