import { t } from '@lingui/core/macro';
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import type { AuditFilters } from '@proxpanel/contracts/panel/audit-search';
import { notLoaded } from '../../../api/not-loaded.ts';
import { rowIdOf } from '../../../api/row-id.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Button } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { isFiltered } from '../filters.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { InvalidFilters } from '../../../ui/invalid-filters.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { changeTexts } from '../../change-text.ts';
import { UndoLink } from '../undo-link.tsx';
import { AuditFilterFields, useAuditAddress } from './audit-filters.tsx';
import { actorText } from '../actor-text.ts';
import { deedOf, recordText, splitOrigin } from './deed-text.ts';
import { asSingleDeed, isUndoable, massDeedText } from './mass-deeds.ts';
import { useNamesForIds } from '../use-names-for-ids.ts';

/** An entry with more fields shows them on demand. */
const MAX_OPEN_FIELDS = 3;

const columns = (): readonly Column<AuditEntry>[] => [
  {
    key: 'what',
    title: t`What`,
    cell: (entry) => (
      <div className="min-w-32 py-1 wrap-anywhere md:w-[min(34rem,36vw)]">
        <Deed entry={entry} />
        {isUndoable(entry, Date.now()) ? (
          <UndoLink className="touchable block w-fit text-sm text-accent underline" />
        ) : null}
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
  const text = massDeedText(entry);
  return text === null ? <SingleDeed {...asSingleDeed(entry)} /> : <span className="font-medium">{text}</span>;
}

function SingleDeed({ entry, partOf }: { entry: AuditEntry; partOf: string | null }) {
  const { origin: oldMain, changes } = splitOrigin(entry);
  const origin = partOf ?? oldMain;
  const texts = changeTexts(useNamesForIds(changes, entry.names), entry.currency);
  // Adding days is no renewal, so a part of a large change gets no everyday words, and shows its values.
  const { text, isComplete } = deedOf(partOf === null ? entry : { ...entry, changes: {} });
  const title = (
    <>
      <span className="font-medium">{text}</span>
      {origin === null ? null : <span className="block text-sm text-muted"> {origin}</span>}
    </>
  );
  if (texts.length === 0) return title;
  return (
    <details open={entry.action === 'change' && !isComplete && texts.length <= MAX_OPEN_FIELDS}>
      <summary className="w-fit">{title}</summary>
      <ul className="ps-4 text-sm text-muted">
        {texts.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </details>
  );
}

/** Shows the audit log: who did what and from where, newest first. Its filters are in the page's address. */
export function AuditList() {
  const address = useAuditAddress();
  const { view, invalid, change, pages } = address;
  const { limit, ...filters } = view;
  const log = useApiQuery('listAudit', { query: { ...view, cursor: pages.cursor } });
  const rows = log.data?.rows ?? [];
  if (invalid.length > 0) return <InvalidFilters invalid={invalid} onRemove={() => change({})} />;
  return (
    <Card title={t`Newest first`}>
      <div className="flex flex-col gap-4">
        <AuditFilterFields {...address} />
        <OneRecord
          filters={filters}
          name={log.isPlaceholderData ? null : (rows[0]?.entity_name ?? null)}
          onEnd={() => {
            change({ entity: undefined, entity_id: undefined });
          }}
        />
        {log.data === undefined || log.isError ? (
          <NotLoaded {...notLoaded(log)} />
        ) : rows.length === 0 ? (
          <p className="text-muted" role="status">
            {isFiltered(filters) ? t`No entry matches.` : t`Nothing has been done yet.`}{' '}
            {filters.name === undefined ? null : t`The name must be whole, and notes are not searched here.`}
          </p>
        ) : (
          <>
            <Table
              label={t`Audit log`}
              columns={columns()}
              rows={rows}
              rowKey={(row) => `${String(row.id)} ${row.entity_id}`}
            />
            <Pager
              pages={pages}
              next={log.data.next}
              busy={log.isPlaceholderData}
              size={{
                value: limit,
                onChange: (size) => {
                  change({ limit: size });
                },
              }}
            />
          </>
        )}
      </div>
    </Card>
  );
}

/** Names the record that a link has chosen, because no field shows that filter. */
function OneRecord({ filters, name, onEnd }: { filters: AuditFilters; name: string | null; onEnd: () => void }) {
  const { entity = '', entity_id: id = '' } = filters;
  // An imported subscriber may have no entry that names it.
  const subscriberId = entity === 'subscriber' ? rowIdOf(id) : null;
  const subscriber = useApiQuery('readSubscriber', {
    params: { id: subscriberId ?? 0 },
    enabled: subscriberId !== null,
  });
  if (id === '') return null;
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
      <p className="wrap-anywhere">
        {t`Only the entries of ${{ record: recordText({ entity, entity_id: id, entity_name: subscriber.data?.username ?? name }) }}.`}{' '}
        {entity === 'subscriber' ? (
          <span className="text-muted">{t`Imports, bulk actions and undos are shown for as long as the change journal has them.`}</span>
        ) : null}
      </p>
      <Button onClick={onEnd}>{t`Show all records`}</Button>
    </div>
  );
}
