import { t } from '@lingui/core/macro';
import type { ImportReport, ImportWarning } from '@proxpanel/contracts/panel/subscriber-import';
import { saidText } from '../../../../api/said.ts';
import { Banner } from '../../../../ui/banner.tsx';
import { countText } from '../../../../ui/format.ts';
import { columnLabel, fieldLabels } from './words.ts';

/** What does not stop the import, but may surprise. */
export function Warnings({ report: { columns, counts, warnings = [] } }: { report: ImportReport }) {
  const unused = columns.flatMap(({ name, field, is_export_time: isExportTime }, index) =>
    field === null && isExportTime !== true ? [columnLabel(name, index)] : [],
  );
  const lines = countLines(counts);
  if (unused.length + lines.length + warnings.length === 0) return null;
  return (
    <Banner tone="warn">
      <div className="flex flex-col gap-1 wrap-anywhere">
        {warnings.map((warning, index) => (
          <p key={index}>
            <strong className="font-medium">{placeOf(warning)}</strong> {saidText(warning)}
          </p>
        ))}
        {lines.map((line) => (
          <p key={line}>{line}</p>
        ))}
        {unused.length === 0 ? null : (
          <p>
            {t`Columns that are not stored:`} <bdi>{unused.join(', ')}</bdi>
          </p>
        )}
      </div>
    </Banner>
  );
}

function countLines(counts: ImportReport['counts']) {
  const { without_password: withoutPassword, without_service: withoutService = 0 } = counts;
  const { expired = 0, inactive = 0, gone = 0, skipped } = counts;
  return [
    withoutPassword > 0 &&
      t`New subscribers without a password, who cannot connect: ${{ count: countText(withoutPassword) }}`,
    withoutService > 0 &&
      t`New or changed subscribers without a service, who get no speed limit, and never expire unless they have a date: ${{ count: countText(withoutService) }}`,
    expired > 0 && t`New or changed subscribers who have expired: ${{ count: countText(expired) }}`,
    inactive > 0 && t`New or changed subscribers who are not active: ${{ count: countText(inactive) }}`,
    skipped > gone && t`Skipped subscribers exist with other values, and keep them.`,
  ].filter((line) => line !== false);
}

function placeOf({ row, field, more_rows: moreRows }: ImportWarning): string {
  const number = String(row);
  const rows = moreRows === 0 ? t`Row ${number}` : t`Row ${number} and ${{ count: countText(moreRows) }} more`;
  return `${[row === null ? [] : rows, field === null ? [] : fieldLabels()[field]].flat().join(' · ')}:`;
}
