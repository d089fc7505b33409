/** What an import changes of the stored subscribers, and what it leaves alone, for the terminal. */
import { IMPORT_FIELDS, type ImportReport } from '@proxpanel/contracts/panel/subscriber-import';

export function changeLines(report: ImportReport): string[] {
  const { counts, changes = {}, shortened = [], newer_kept: newerKept = [], gone = [] } = report;
  const changed = IMPORT_FIELDS.flatMap((field) =>
    changes[field] === undefined ? [] : [`${field} ${String(changes[field])}`],
  );
  const lines = [
    ...(changed.length > 0 ? [`Changes by field: ${changed.join(', ')}.`] : []),
    ...section(
      'Subscribers who lose time, because their expiry becomes earlier',
      counts.shortened,
      shortened.map(
        ({ row, username, from, to }) => `Row ${String(row)}, ${username}: from ${from ?? 'never'} to ${to}`,
      ),
    ),
  ];
  if ((counts.shortened_unchecked ?? 0) > 0)
    lines.push('They may have paid since the file was written. --keep-longer-expiries leaves such expiries alone.');
  lines.push(
    ...section('Subscribers who keep their longer expiry', counts.longer_kept, []),
    ...section(
      'Subscribers who keep values that were changed since the export',
      counts.newer_kept,
      newerKept.map(({ row, username, fields }) => `Row ${String(row)}, ${username}: ${fields.join(', ')}`),
    ),
    ...section(
      'Skipped subscribers who were deleted or renamed since the export',
      counts.gone,
      gone.map(({ row, username }) => `Row ${String(row)}, ${username}`),
    ),
  );
  if (newerKept.length + gone.length > 0) lines.push("--ignore-exported-at stores the file's values there too.");
  return lines;
}

function section(title: string, count = 0, named: readonly string[] = []): string[] {
  if (count === 0) return [];
  const more = named.length > 0 && count > named.length ? [`… and ${String(count - named.length)} more.`] : [];
  return [`${title}: ${String(count)}.`, ...[...named, ...more].map((line) => `  ${line}`)];
}
