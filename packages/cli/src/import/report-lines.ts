/** An import's report for the terminal. */
import type { ImportQuestion, ImportReport, ImportWarning } from '@proxpanel/contracts/panel/subscriber-import';
import { changeLines } from './change-lines.ts';

/** Control characters in a cell must not reach the terminal. */
export const printable = (line: string): string => line.replaceAll(/\p{Cc}/gu, ' ').trimEnd();

export function reportLines(report: ImportReport): string[] {
  if (report.question !== null) return [...questionLines(report.question, true), 'Nothing was imported.'];
  const details = report.outcome === 'invalid' ? errorLines(report) : resultLines(report);
  return [...columnLines(report), ...(report.warnings ?? []).map(warningLine), ...details].map(printable);
}

export function questionLines({ sentence, option, choices }: ImportQuestion, asFlags: boolean): string[] {
  const flag = option.endsWith('_column')
    ? `--column ${option.replace(/_column$/, '')}=`
    : `--${option.replace('_', '-')} `;
  const rows = choices.map(({ value, example }) => [asFlags ? flag + value : value, example]);
  return [sentence, ...aligned(rows)].map(printable);
}

function columnLines({ columns, header_row: headerRow }: ImportReport): string[] {
  const named = columns.map(({ name, field, is_export_time: isExportTime }, index) => ({
    name: name === '' ? `column ${String(index + 1)}` : name,
    field: isExportTime === true ? 'exported_at' : field,
  }));
  const stored = named.flatMap(({ name, field }) =>
    field === null ? [] : [name === field ? name : `${name} as ${field}`],
  );
  const ignored = named.filter(({ field }) => field === null).map(({ name }) => name);
  return [
    ...(headerRow > 1 ? [`The header is row ${String(headerRow)}; the rows above it are left out.`] : []),
    `Columns: ${stored.join(', ')}`,
    ...(ignored.length > 0 ? [`Not stored: ${ignored.join(', ')}`] : []),
  ];
}

function warningLine({ row, field, sentence, more_rows: moreRows }: ImportWarning): string {
  const rows = row === null ? [] : [`row ${String(row)}${moreRows > 0 ? ` and ${String(moreRows)} more` : ''}`];
  return `${['Warning', ...rows, ...(field === null ? [] : [field])].join(', ')}: ${sentence}`;
}

function errorLines({ errors, counts }: ImportReport): string[] {
  const more = counts.invalid - new Set(errors.map(({ row }) => row)).size;
  return [
    ...errors.map(
      ({ row, field, sentence, suspicious }) =>
        `Row ${String(row)}${field === null ? '' : `, ${field}`}${suspicious === true ? ' (suspicious)' : ''}: ${sentence}`,
    ),
    ...(more > 0 ? [`… and ${String(more)} more.`] : []),
    `Nothing was imported. Rows with errors: ${String(counts.invalid)} of ${String(counts.rows)}.`,
    ...(errors.some(({ suspicious }) => suspicious === true)
      ? ['If the suspicious values are right, add --accept-suspicious.']
      : []),
  ];
}

function resultLines(report: ImportReport): string[] {
  const { outcome, counts, preview } = report;
  const totals = (['added', 'updated', 'unchanged', 'skipped'] as const).map(
    (name) => `${String(counts[name])} ${name}`,
  );
  const table = [
    Object.keys(preview[0] ?? {}),
    ...preview.map((row) => Object.values(row).map((value) => String(value ?? ''))),
  ];
  const lines =
    outcome === 'imported'
      ? [`Imported: ${totals.join(', ')}.`]
      : [...aligned(table), `Dry run, nothing was saved: ${totals.join(', ')}.`];
  lines.push(...changeLines(report));
  if (counts.skipped > (counts.gone ?? 0))
    lines.push('Skipped subscribers exist with other values. --update changes them.');
  if (counts.without_password > 0)
    lines.push(`New subscribers without a password, who cannot sign in yet: ${String(counts.without_password)}.`);
  const { without_service: withoutService = 0, expired = 0, inactive = 0 } = counts;
  if (withoutService > 0) {
    const consequence = 'who get no speed limit, and never expire unless they have a date';
    lines.push(`Added or updated subscribers without a service, ${consequence}: ${String(withoutService)}.`);
  }
  if (expired > 0) lines.push(`Added or updated subscribers who have expired: ${String(expired)}.`);
  if (inactive > 0) lines.push(`Added or updated subscribers who are not active: ${String(inactive)}.`);
  return lines;
}

export function aligned(rows: readonly (readonly string[])[]): string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [index, cell] of row.entries()) widths[index] = Math.max(widths[index] ?? 0, cell.length);
  return rows.map((row) => `  ${row.map((cell, index) => cell.padEnd(widths[index] ?? 0)).join('  ')}`);
}
