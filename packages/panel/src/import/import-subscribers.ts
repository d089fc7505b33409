/** Imports subscribers from a file: all rows or none (docs/import.md). Only one batch of rows is in memory. */
import { outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { Fault } from '@proxpanel/contracts/fault';
import type { ImportOptions, ImportProgress, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import type { AwaitCopy, ImportStore } from '../import-ports.ts';
import { waitForSecondary } from '../mass-changes/batches.ts';
import type { Owner } from '../ports.ts';
import type { ColumnSeal } from '../seal-column.ts';
import { checkBatch } from './check-batch.ts';
import { requireClearMapping } from './columns.ts';
import type { ReadBytes } from './encoding.ts';
import type { FileParser } from './file-parser.ts';
import { createRepeatFinder } from './find-repeats.ts';
import { startParserThread } from './parser-thread.ts';
import { AmbiguousFile } from './question.ts';
import { addToReport, emptyReport, type FullReport } from './report.ts';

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
  /** False: a row must not add a subscriber without a service, nor take a service away. */
  readonly mayOmitService: boolean;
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
  const report = emptyReport();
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
  const { total, warnings } = await parser.scan(catalog);
  report.warnings.push(...warnings);
  const hasExportTime = options.ignore_exported_at !== true && header.columns.some((column) => column.is_export_time);
  const rules = {
    seal,
    update: options.update,
    keepsLongerExpiries: options.keep_longer_expiries === true,
    nowMs: catalog.nowMs,
    journal: hasExportTime ? await imports.readJournal() : null,
    ownerId,
    mayOmitService: job.mayOmitService,
    expiries,
  };
  const findRepeats = createRepeatFinder();
  return imports.transaction(async (transaction) => {
    for (let batch = await parser.nextBatch(); batch.length > 0; batch = await parser.nextBatch()) {
      const checked = await checkBatch(transaction, rules, findRepeats, batch);
      addToReport(report, catalog, checked, options.accept_suspicious === true);
      if (!options.dry_run && counts.invalid === 0)
        await transaction.stage(checked.plans.map(({ planned }) => planned));
      counts.rows += batch.length;
      onProgress({ type: 'progress', phase: 'checking', done: counts.rows, total });
    }
    if (counts.rows !== total) throw new Fault('INVALID_REQUEST', 'The file changed while it was read.');
    if (counts.invalid > 0) return 'invalid';
    if (options.dry_run) return 'checked';
    await transaction.save(job.actor, async (done) => {
      await waitForSecondary(awaitCopy);
      onProgress({ type: 'progress', phase: 'saving', done, total: counts.added + counts.updated });
    });
    return 'imported';
  });
}
