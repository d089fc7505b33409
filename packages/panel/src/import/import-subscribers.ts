/** Imports subscribers from a CSV file: all rows or none (docs/import.md). Only one batch of rows is in memory. */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type {
  ImportError,
  ImportOptions,
  ImportProgress,
  ImportReport,
} from '@proxpanel/contracts/panel/subscriber-import';
import type { Conflict, ImportCatalog, ImportStore, ImportTransaction, PlannedRow } from '../import-ports.ts';
import type { Owner } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';
import { requireClearMapping } from './columns.ts';
import type { ReadBytes } from './encoding.ts';
import type { FileParser } from './file-parser.ts';
import { startParserThread } from './parser-thread.ts';
import { planRow, type PlanRules } from './plan-row.ts';
import { AmbiguousFile } from './question.ts';
import type { FileRow } from './read-row.ts';

const MAX_ERRORS = 100;
const MAX_PREVIEW_ROWS = 10;

export interface ImportDeps {
  readonly imports: ImportStore;
  readonly seal: ColumnSeal;
}

export interface ImportJob {
  readonly read: ReadBytes;
  readonly options: ImportOptions;
  readonly actor: string;
  readonly owner: Owner;
  /** Called after each batch, the last time just before the commit. If it throws, nothing is saved. */
  readonly onProgress: (progress: ImportProgress) => void;
}

/**
 * Faults: INVALID_REQUEST and BODY_TOO_LARGE for the file as a whole, NOT_AVAILABLE without the key, and those of
 * `ImportStore`. Errors in rows are in the report.
 */
export async function importSubscribers(deps: ImportDeps, job: ImportJob): Promise<ImportReport> {
  const report: ImportReport = {
    type: 'report',
    outcome: 'checked',
    question: null,
    header_row: 0,
    columns: [],
    counts: { rows: 0, added: 0, updated: 0, unchanged: 0, skipped: 0, invalid: 0, without_password: 0 },
    errors: [],
    preview: [],
  };
  const parser = startParserThread(job.read, job.options);
  try {
    const outcome = await run(deps, job, parser, report);
    return { ...report, outcome };
  } catch (error) {
    if (!(error instanceof AmbiguousFile)) throw error;
    return { ...report, outcome: 'question', question: error.question };
  } finally {
    await parser.close();
  }
}

async function run(
  { imports, seal }: ImportDeps,
  job: ImportJob,
  parser: FileParser,
  report: ImportReport,
): Promise<ImportReport['outcome']> {
  const { options, owner, onProgress } = job;
  const { counts } = report;
  const header = await parser.readHeader();
  report.header_row = header.row;
  report.columns = header.columns;
  requireClearMapping(report.columns);
  const catalog = await imports.readCatalog(owner);
  const ownerId = owner === null ? null : catalog.resellers[0]?.id;
  if (ownerId === undefined) throw new Fault('NOT_FOUND', 'There is no such reseller.');
  const expiries = new Map(catalog.services.map(({ id, expiresAt }) => [id, expiresAt]));
  const rules = { seal, update: options.update, ownerId, expiries };
  const total = await parser.scan(catalog);
  return imports.transaction(async (transaction) => {
    for (let batch = await parser.nextBatch(); batch.length > 0; batch = await parser.nextBatch()) {
      addToReport(report, catalog, await checkBatch(transaction, rules, batch));
      counts.rows += batch.length;
      onProgress({ type: 'progress', phase: 'checking', done: counts.rows, total });
    }
    if (counts.rows !== total) throw new Fault('INVALID_REQUEST', 'The file changed while it was read.');
    if (counts.invalid > 0) return 'invalid';
    if (options.dry_run) return 'checked';
    await transaction.save(job.actor, (done) => {
      onProgress({ type: 'progress', phase: 'saving', done, total: counts.added + counts.updated });
    });
    return 'imported';
  });
}

interface CheckedBatch {
  readonly planned: readonly PlannedRow[];
  readonly errors: readonly ImportError[];
}

async function checkBatch(
  transaction: ImportTransaction,
  rules: PlanRules,
  rows: readonly FileRow[],
): Promise<CheckedBatch> {
  const valid = rows.filter(({ errors }) => errors.length === 0);
  const found = await transaction.find(valid.flatMap(({ values }) => values.username ?? []));
  const stored = new Map(found.map((subscriber) => [subscriber.username, subscriber]));
  const results = valid.map((row) => planRow(rules, row, stored.get(row.values.username ?? '')));
  const planned = results.filter((result) => 'action' in result);
  const errors = [
    ...rows.flatMap((row) => row.errors),
    ...results.filter((result) => 'sentence' in result),
    ...(await transaction.stage(planned)).map(errorOfConflict),
  ];
  return { planned, errors: errors.toSorted((left, right) => left.row - right.row) };
}

function errorOfConflict({ row, field, value, earlier }: Conflict): ImportError {
  const cause =
    earlier === null
      ? say('"{value}" belongs to another subscriber.', { value })
      : say('"{value}" is also in row {earlier}.', { value, earlier });
  return { row, field, ...cause };
}

function addToReport(report: ImportReport, catalog: ImportCatalog, { planned, errors }: CheckedBatch): void {
  const invalid = new Set(errors.map(({ row }) => row));
  report.counts.invalid += invalid.size;
  report.errors.push(...errors.slice(0, MAX_ERRORS - report.errors.length));
  for (const row of planned.filter((each) => !invalid.has(each.row))) {
    report.counts[row.action] += 1;
    if (row.action === 'added' && row.password_sealed === null) report.counts.without_password += 1;
    if (report.preview.length < MAX_PREVIEW_ROWS) report.preview.push(previewOf(row, catalog));
  }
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
