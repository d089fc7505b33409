/** Imports subscribers from a file: all rows or none (docs/import.md). Only one batch of rows is in memory. */
import { IMPORT_SLACK_BYTES, outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { Fault } from '@proxpanel/contracts/fault';
import type { ImportOptions, ImportProgress, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import type { AwaitCopy, ImportCatalog, ImportStore, PlannedRow } from '../import-ports.ts';
import type { Owner } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';
import { checkBatch, type CheckedBatch } from './check-batch.ts';
import { requireClearMapping } from './columns.ts';
import type { ReadBytes } from './encoding.ts';
import type { FileParser } from './file-parser.ts';
import { createRepeatFinder } from './find-repeats.ts';
import { addErrors, addWarnings, type Findings } from './findings.ts';
import { startParserThread } from './parser-thread.ts';
import { AmbiguousFile } from './question.ts';

const MAX_PREVIEW_ROWS = 10;

type FullReport = ImportReport & Findings & { counts: Record<keyof ImportReport['counts'], number> };

export interface ImportDeps {
  readonly imports: ImportStore;
  readonly seal: ColumnSeal;
  readonly awaitCopy: AwaitCopy;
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
 * Faults: INVALID_REQUEST and BODY_TOO_LARGE for the file as a whole, NOT_AVAILABLE without the key, OUTCOME_UNKNOWN,
 * and those of `ImportStore`. Errors in rows are in the report.
 */
export async function importSubscribers(deps: ImportDeps, job: ImportJob): Promise<ImportReport> {
  const report = await readAndSave(deps, job);
  if (report.outcome === 'imported' && !(await deps.awaitCopy(0))) throw outcomeUnknown();
  return report;
}

async function readAndSave(deps: ImportDeps, job: ImportJob): Promise<ImportReport> {
  const report: FullReport = {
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
    },
    errors: [],
    warnings: [],
    preview: [],
  };
  const parser = startParserThread(job.read, { ...job.options, isReseller: job.owner !== null });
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
  { imports, seal, awaitCopy }: ImportDeps,
  job: ImportJob,
  parser: FileParser,
  report: FullReport,
): Promise<ImportReport['outcome']> {
  const { options, owner, onProgress } = job;
  const { counts } = report;
  const header = await parser.readHeader();
  report.header_row = header.row;
  report.columns = header.columns;
  requireClearMapping(report.columns, options);
  const catalog = await imports.readCatalog(owner);
  const ownerId = owner === null ? null : catalog.resellers[0]?.id;
  if (ownerId === undefined) throw new Fault('NOT_FOUND', 'There is no such reseller.');
  const expiries = new Map(catalog.services.map(({ id, expiresAt }) => [id, expiresAt]));
  const rules = { seal, update: options.update, ownerId, expiries };
  const { total, warnings } = await parser.scan(catalog);
  report.warnings.push(...warnings);
  const findRepeats = createRepeatFinder();
  return imports.transaction(async (transaction) => {
    for (let batch = await parser.nextBatch(); batch.length > 0; batch = await parser.nextBatch()) {
      const checked = await checkBatch(transaction, rules, findRepeats, batch);
      addToReport(report, catalog, checked, options.accept_suspicious === true);
      if (!options.dry_run && counts.invalid === 0) await transaction.stage(checked.planned);
      counts.rows += batch.length;
      onProgress({ type: 'progress', phase: 'checking', done: counts.rows, total });
    }
    if (counts.rows !== total) throw new Fault('INVALID_REQUEST', 'The file changed while it was read.');
    if (counts.invalid > 0) return 'invalid';
    if (options.dry_run) return 'checked';
    await transaction.save(job.actor, async (done) => {
      // Every sale would wait behind the queue that the import builds.
      if (!(await awaitCopy(IMPORT_SLACK_BYTES)))
        throw new Fault('READ_ONLY', 'This server no longer takes writes. Nothing was saved.');
      onProgress({ type: 'progress', phase: 'saving', done, total: counts.added + counts.updated });
    });
    return 'imported';
  });
}

function addToReport(report: FullReport, catalog: ImportCatalog, batch: CheckedBatch, acceptSuspicious: boolean): void {
  const { counts } = report;
  const suspicions = batch.errors.filter((error) => error.suspicious === true);
  const errors = acceptSuspicious ? batch.errors.filter((error) => error.suspicious !== true) : batch.errors;
  const invalid = new Set(errors.map(({ row }) => row));
  counts.invalid += invalid.size;
  counts.suspicious += new Set(suspicions.map(({ row }) => row)).size;
  addErrors(report, errors);
  addWarnings(report, [...(acceptSuspicious ? suspicions : []), ...batch.warnings]);
  for (const row of batch.planned.filter((each) => !invalid.has(each.row))) {
    counts[row.action] += 1;
    if (row.action === 'added' || row.action === 'updated') countArrival(counts, row, catalog.nowMs);
    if (report.preview.length < MAX_PREVIEW_ROWS) report.preview.push(previewOf(row, catalog));
  }
}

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
