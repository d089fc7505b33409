import { t } from '@lingui/core/macro';
import type { ImportError, ImportField, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import { translatedInputFault } from '../../../../api/input-faults.ts';
import { saidText } from '../../../../api/said.ts';
import { dateTimeText } from '../../../../ui/format.ts';
import { Table, type Column } from '../../../../ui/table.tsx';
import { typedText } from '../../../../ui/typed-text.ts';
import { actionLabels, fieldLabels } from './words.ts';

type PreviewRow = ImportReport['preview'][number];

function fieldColumn(field: ImportField, textOf: (row: PreviewRow) => string | null): Column<PreviewRow> {
  return {
    key: field,
    title: fieldLabels()[field],
    cell: (row) => <bdi className="inline-block max-w-64 truncate align-bottom">{typedText(textOf(row) ?? '–')}</bdi>,
  };
}

export function PreviewTable({ rows }: { rows: readonly PreviewRow[] }) {
  const columns: Column<PreviewRow>[] = [
    { key: 'row', title: t`Row`, cell: ({ row }) => row },
    { key: 'action', title: t`Result`, cell: ({ action }) => actionLabels()[action] },
    fieldColumn('username', (row) => row.username),
    fieldColumn('password', (row) => (row.has_password ? t`yes` : t`no`)),
    fieldColumn('service_name', (row) => row.service_name),
    fieldColumn('reseller_name', (row) => row.reseller_name),
    fieldColumn('expires_at', (row) => (row.expires_at === null ? t`never` : dateTimeText(row.expires_at))),
    fieldColumn('is_active', (row) => (row.is_active ? t`yes` : t`no`)),
    fieldColumn('fixed_ip', (row) => row.fixed_ip),
    fieldColumn('note', (row) => row.note),
  ];
  return <Table label={t`First rows`} columns={columns} rows={rows} rowKey={({ row }) => row} />;
}

export function ErrorTable({ report: { errors, counts } }: { report: ImportReport }) {
  const columns: Column<ImportError>[] = [
    { key: 'row', title: t`Row`, cell: ({ row }) => row },
    { key: 'field', title: t`Field`, cell: ({ field }) => (field === null ? '–' : fieldLabels()[field]) },
    {
      key: 'cause',
      title: t`Cause`,
      cell: (error) => (
        <span className="wrap-anywhere">
          {error.suspicious === true ? <strong className="font-medium">{t`Suspicious:`} </strong> : null}
          {causeOf(error)}
        </span>
      ),
    },
  ];
  const hasMore = new Set(errors.map(({ row }) => row)).size < counts.invalid;
  return (
    <>
      {hasMore ? <p className="text-sm text-muted">{t`Only the first errors are listed.`}</p> : null}
      <Table label={t`Errors`} columns={columns} rows={errors} rowKey={(error) => errors.indexOf(error)} />
    </>
  );
}

/** A cause without `said` comes from a schema that the forms use too. */
function causeOf(error: ImportError): string {
  return error.said === undefined ? translatedInputFault(error.sentence) : saidText(error);
}
