/** Builds an import's report from its checked batches. */
import type { ImportField, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import type { ImportCatalog, PlannedRow } from '../import-ports.ts';
import type { CheckedBatch } from './check-batch.ts';
import { addErrors, addWarnings } from './findings.ts';
import type { RowPlan } from './plan-row.ts';
import type { Column } from './plan-update.ts';

const MAX_PREVIEW_ROWS = 10;
const MAX_NAMED_ROWS = 20;
const FIELD_OF_COLUMN: Readonly<Record<Column, ImportField>> = {
  username: 'username',
  password_sealed: 'password',
  service_id: 'service_name',
  reseller_id: 'reseller_name',
  expires_at: 'expires_at',
  is_active: 'is_active',
  fixed_ip: 'fixed_ip',
  note: 'note',
};

type Complete<Shape> = { [Key in keyof Shape]-?: Exclude<Shape[Key], undefined> };
/** Only an older main leaves fields out. */
export type FullReport = Complete<Omit<ImportReport, 'counts'>> & { counts: Complete<ImportReport['counts']> };

export function emptyReport(): FullReport {
  return {
    type: 'report',
    outcome: 'checked',
    question: null,
    header_row: 0,
    columns: [],
    counts: {
      rows: 0,
      added: 0,
      updated: 0,
      unchanged: 0,
      skipped: 0,
      invalid: 0,
      without_password: 0,
      without_service: 0,
      expired: 0,
      inactive: 0,
      suspicious: 0,
      shortened: 0,
      shortened_unchecked: 0,
      longer_kept: 0,
      newer_kept: 0,
      gone: 0,
    },
    changes: {},
    shortened: [],
    newer_kept: [],
    gone: [],
    errors: [],
    warnings: [],
    preview: [],
  };
}

export function addToReport(
  report: FullReport,
  catalog: ImportCatalog,
  batch: CheckedBatch,
  acceptSuspicious: boolean,
): void {
  const { counts } = report;
  const suspicions = batch.errors.filter((error) => error.suspicious === true);
  const errors = acceptSuspicious ? batch.errors.filter((error) => error.suspicious !== true) : batch.errors;
  const invalid = new Set(errors.map(({ row }) => row));
  counts.invalid += invalid.size;
  counts.suspicious += new Set(suspicions.map(({ row }) => row)).size;
  addErrors(report, errors);
  addWarnings(report, [...(acceptSuspicious ? suspicions : []), ...batch.warnings]);
  for (const plan of batch.plans.filter(({ planned }) => !invalid.has(planned.row))) {
    const row = plan.planned;
    addEffects(report, plan);
    counts[row.action] += 1;
    if (row.action === 'added' || row.action === 'updated') countArrival(counts, row, catalog.nowMs);
    if (report.preview.length < MAX_PREVIEW_ROWS) report.preview.push(previewOf(row, catalog));
  }
}

function addEffects(report: FullReport, { planned, update, isGone }: RowPlan): void {
  const { counts, changes } = report;
  const { row, username, expires_at: to } = planned;
  if (isGone === true && (counts.gone += 1) <= MAX_NAMED_ROWS) report.gone.push({ row, username });
  if (update === undefined) return;
  for (const field of fieldsOf(update.changed)) changes[field] = (changes[field] ?? 0) + 1;
  if (update.newerKept.length > 0 && (counts.newer_kept += 1) <= MAX_NAMED_ROWS)
    report.newer_kept.push({ row, username, fields: fieldsOf(update.newerKept) });
  if (update.shorterExpiry === 'refused') counts.longer_kept += 1;
  if (update.shorterExpiry !== 'stored' || to === null) return;
  if (!update.isChecked) counts.shortened_unchecked += 1;
  if ((counts.shortened += 1) <= MAX_NAMED_ROWS)
    report.shortened.push({ row, username, from: update.storedExpiry, to });
}

const fieldsOf = (columns: readonly Column[]): ImportField[] => columns.map((column) => FIELD_OF_COLUMN[column]);

function countArrival(counts: FullReport['counts'], row: PlannedRow, nowMs: number): void {
  if (row.action === 'added' && row.password_sealed === null) counts.without_password += 1;
  if (row.service_id === null) counts.without_service += 1;
  if (row.expires_at !== null && Date.parse(row.expires_at) <= nowMs) counts.expired += 1;
  if (!row.is_active) counts.inactive += 1;
}

function previewOf(planned: PlannedRow, { services, resellers }: ImportCatalog): ImportReport['preview'][number] {
  return {
    row: planned.row,
    action: planned.action,
    username: planned.username,
    has_password: planned.password_sealed !== null,
    service_name: services.find(({ id }) => id === planned.service_id)?.name ?? null,
    reseller_name: resellers.find(({ id }) => id === planned.reseller_id)?.name ?? null,
    expires_at: planned.expires_at,
    is_active: planned.is_active,
    fixed_ip: planned.fixed_ip,
    note: planned.note,
  };
}
