import { plural, t } from '@lingui/core/macro';
import type { ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import type { ReactNode } from 'react';
import { Banner } from '../../../../ui/banner.tsx';
import { countText, dateTimeText } from '../../../../ui/format.ts';
import { fieldLabels } from './words.ts';

type Shortened = NonNullable<ImportReport['shortened']>[number];

/** What happens to the subscribers that exist: what changes, who loses time, and what stays as it is. */
export function Changes({ report }: { report: ImportReport }) {
  const { changes = {}, shortened = [], newer_kept: newerKept = [], gone = [] } = report;
  const { shortened: shortenedCount = 0, newer_kept: newerCount = 0, gone: goneCount = 0 } = report.counts;
  const sentences = changeSentences(changes, report.counts.longer_kept ?? 0);
  return (
    <>
      {sentences.length === 0 ? null : <p>{sentences.join(' ')}</p>}
      {shortenedCount === 0 ? null : (
        <Banner tone="warn">
          <NamedRows count={shortenedCount} rows={shortened} detailOf={lossText}>
            {plural(shortenedCount, {
              one: '# subscriber loses time, because the file has an earlier expiry.',
              other: '# subscribers lose time, because the file has an earlier expiry.',
            })}
          </NamedRows>
        </Banner>
      )}
      {newerCount === 0 ? null : (
        <NamedRows
          count={newerCount}
          rows={newerKept}
          detailOf={({ fields }) => fields.map((field) => fieldLabels()[field]).join(' · ')}
        >
          {plural(newerCount, {
            one: '# subscriber was changed since the export, and keeps these values:',
            other: '# subscribers were changed since the export, and keep these values:',
          })}
        </NamedRows>
      )}
      {goneCount === 0 ? null : (
        <NamedRows count={goneCount} rows={gone} detailOf={({ row }) => t`Row ${{ number: String(row) }}`}>
          {plural(goneCount, {
            one: '# subscriber was deleted or renamed since the export, and is not added again:',
            other: '# subscribers were deleted or renamed since the export, and are not added again:',
          })}
        </NamedRows>
      )}
    </>
  );
}

function changeSentences(changes: NonNullable<ImportReport['changes']>, longerKept: number): string[] {
  const { service_name: service = 0, expires_at: expiry = 0, reseller_name: reseller = 0 } = changes;
  const { password = 0, is_active: state = 0, fixed_ip: address = 0, note = 0 } = changes;
  return [
    service > 0 && plural(service, { one: '# gets another service.', other: '# get another service.' }),
    expiry > 0 && plural(expiry, { one: '# gets another expiry.', other: '# get another expiry.' }),
    reseller > 0 && plural(reseller, { one: '# gets another reseller.', other: '# get another reseller.' }),
    password > 0 && plural(password, { one: '# gets another password.', other: '# get another password.' }),
    state > 0 && plural(state, { one: '# is enabled or disabled.', other: '# are enabled or disabled.' }),
    address > 0 &&
      plural(address, { one: '# gets another fixed IP address.', other: '# get another fixed IP address.' }),
    note > 0 && plural(note, { one: '# gets another note.', other: '# get another note.' }),
    longerKept > 0 && plural(longerKept, { one: '# keeps a longer expiry.', other: '# keep a longer expiry.' }),
  ].filter((sentence) => sentence !== false);
}

function lossText({ from, to }: Shortened): string {
  const after = dateTimeText(to);
  if (from === null) return t`expires ${after} instead of never`;
  const before = dateTimeText(from);
  return t`expires ${after} instead of ${before}`;
}

interface NamedRowsProps<Row> {
  /** Of all rows. The report has only the first ones. */
  count: number;
  rows: readonly Row[];
  detailOf: (row: Row) => string;
  children: ReactNode;
}

function NamedRows<Row extends { row: number; username: string }>({
  count,
  rows,
  detailOf,
  children,
}: NamedRowsProps<Row>) {
  return (
    <div className="wrap-anywhere">
      <p className="font-medium">{children}</p>
      <ul className="list-disc ps-5 text-sm">
        {rows.map((row) => (
          <li key={row.row}>
            <bdi>{row.username}</bdi>: {detailOf(row)}
          </li>
        ))}
        {count > rows.length ? <li>{t`and ${{ count: countText(count - rows.length) }} more`}</li> : null}
      </ul>
    </div>
  );
}
