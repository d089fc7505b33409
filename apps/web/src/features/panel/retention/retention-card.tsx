import { t } from '@lingui/core/macro';
import { RETENTION_KINDS, type RetentionKind } from '@proxpanel/contracts/panel/retention';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { type Retention } from '../../../api/retention.ts';
import { saidText } from '../../../api/said.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Card } from '../../../ui/card.tsx';
import { bytesText, countText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { RetentionDialog } from './retention-dialog.tsx';
import { kindText, periodText } from './retention-words.ts';

const columnsOf = ({ keep_days: periods, sizes }: Retention): readonly Column<RetentionKind>[] => [
  { key: 'kind', title: t`Data`, cell: kindText },
  { key: 'period', title: t`Kept`, cell: (kind) => periodText(periods[kind]) },
  {
    key: 'rows',
    title: t`Rows (estimate)`,
    onlyWide: true,
    alignEnd: true,
    cell: (kind) => countText(sizes[kind].rows),
  },
  { key: 'bytes', title: t`Size`, alignEnd: true, cell: (kind) => bytesText(sizes[kind].bytes) },
];

/** Shows how large the tables are that only grow, and lets an admin limit them. */
export function RetentionCard() {
  const [isOpen, setIsOpen] = useState(false);
  const { reasons } = useWrites();
  const retention = useApiQuery('readRetention');
  if (retention.data === undefined) return <NotLoaded {...notLoaded(retention)} />;
  const { waiting } = retention.data;
  return (
    <Card title={t`Retention`} anchor="retention">
      <div className="flex flex-col gap-4">
        {waiting === null ? null : (
          <Banner tone="info" role="status">
            <p>
              {t`Nothing is deleted for now.`} {saidText(waiting)}
            </p>
          </Banner>
        )}
        <Table label={t`Tables`} columns={columnsOf(retention.data)} rows={RETENTION_KINDS} rowKey={(kind) => kind} />
        <p className="text-sm text-muted">{t`After a deletion, a table keeps its size and uses the space for new rows.`}</p>
        <div>
          <WriteButton
            reasons={reasons}
            onClick={() => {
              setIsOpen(true);
            }}
          >
            {t`Change retention`}
          </WriteButton>
        </div>
      </div>
      {isOpen ? (
        <RetentionDialog
          row={retention.data}
          onClose={() => {
            setIsOpen(false);
          }}
        />
      ) : null}
    </Card>
  );
}
