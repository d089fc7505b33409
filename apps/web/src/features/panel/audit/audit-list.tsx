import { t } from '@lingui/core/macro';
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Card } from '../../../ui/card.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager, useCursorPages } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { changeTexts } from '../../change-text.ts';
import { actorText, deedText, splitOrigin, subjectText } from './deed-text.ts';

const sizes = [25, 50, 100, 200] as const;

/** An entry with more fields shows them on demand. */
const MAX_OPEN_FIELDS = 3;

const columns = (): readonly Column<AuditEntry>[] => [
  {
    key: 'what',
    title: t`What`,
    cell: (entry) => (
      <div className="min-w-32 py-1 wrap-anywhere md:w-[min(34rem,36vw)]">
        <Deed entry={entry} />
      </div>
    ),
  },
  {
    key: 'actor',
    title: t`Who`,
    cell: ({ actor, address }) => (
      <div className="flex min-w-16 flex-wrap items-baseline gap-x-2 wrap-anywhere">
        <bdi>{actorText(actor)}</bdi>
        {address === null ? null : (
          <bdi dir="ltr" className="text-xs text-muted">
            {address}
          </bdi>
        )}
      </div>
    ),
  },
  {
    key: 'at',
    title: t`When`,
    alignEnd: true,
    cell: ({ at }) => (
      <time dateTime={at} className="text-sm text-muted lg:whitespace-nowrap">
        {dateTimeText(at)}
      </time>
    ),
  },
];

function Deed({ entry }: { entry: AuditEntry }) {
  const { origin, changes } = splitOrigin(entry);
  const texts = changeTexts(changes);
  const title = (
    <>
      {deedText(entry)} <bdi className="font-semibold">{subjectText(entry)}</bdi>
      {origin === null ? null : <span className="block text-sm text-muted"> {origin}</span>}
    </>
  );
  if (texts.length === 0) return title;
  return (
    <details open={entry.action === 'change' && texts.length <= MAX_OPEN_FIELDS}>
      <summary className="w-fit">{title}</summary>
      <ul className="ps-4 text-sm text-muted">
        {texts.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </details>
  );
}

/** Shows the audit log: who did what and from where, newest first. */
export function AuditList() {
  const [limit, setLimit] = useState<number>(50);
  const pages = useCursorPages(`audit ${String(limit)}`);
  const log = useApiQuery('listAudit', { query: { cursor: pages.cursor, limit } });
  return (
    <Card title={t`Newest first`}>
      {log.data === undefined ? (
        <NotLoaded {...notLoaded(log)} />
      ) : log.data.rows.length === 0 ? (
        <p className="text-muted">{t`Nothing has been done yet.`}</p>
      ) : (
        <div className="flex flex-col gap-4">
          <Table label={t`Audit log`} columns={columns()} rows={log.data.rows} rowKey={(row) => row.id} />
          <Pager
            pages={pages}
            next={log.data.next}
            busy={log.isPlaceholderData}
            size={{ value: limit, choices: sizes, onChange: setLimit }}
          />
        </div>
      )}
    </Card>
  );
}
