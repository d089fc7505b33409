/** `proxpanel-cluster import`: subscribers from a CSV file or a router's export (docs/import.md). */
import { InvalidArgumentError, Option, type Command } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { createImportStore } from '@proxpanel/adapters/postgres/panel-store/subscriber-import';
import { parseInput } from '@proxpanel/contracts/api/parse-input';
import { Fault } from '@proxpanel/contracts/fault';
import {
  DATE_ORDERS,
  IMPORT_FIELDS,
  importQuerySchema,
  type ImportQuestion,
  type ImportReport,
} from '@proxpanel/contracts/panel/subscriber-import';
import { importSubscribers } from '@proxpanel/panel/import/import-subscribers';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { actorOfHost } from '../cli-environment.ts';
import { openImportFile } from '../import/open-file.ts';
import { questionLines, reportLines } from '../import/report-lines.ts';
import { createProgressPrinter } from '../progress-printer.ts';
import type { Terminal } from '../terminal.ts';
import { withDatabase } from '../with-database.ts';

export interface ImportFlags {
  readonly dryRun?: boolean;
  readonly json?: boolean;
  readonly update?: boolean;
  readonly keepLongerExpiries?: boolean;
  readonly ignoreExportedAt?: boolean;
  readonly acceptSuspicious?: boolean;
  readonly column?: Readonly<Record<string, string>>;
  readonly encoding?: string;
  readonly dateOrder?: string;
  readonly headerRow?: string;
}

export function addImportCommand(program: Command): Command {
  return program
    .command('import')
    .argument('<file>', 'a CSV file, a RouterOS export, or - for standard input')
    .description('import subscribers: all rows or none')
    .option('--dry-run', 'check every row and show the first ones, but save nothing')
    .option('--update', 'also change the subscribers that exist')
    .option('--keep-longer-expiries', "leave an expiry alone if the file's is earlier")
    .option('--ignore-exported-at', 'also overwrite what was changed since the file was exported')
    .option('--accept-suspicious', 'store suspicious values as they are written, and warn of them')
    .option(
      '--column <field=column>',
      `a heading, a number, or 0 for none; several for the note; fields: ${IMPORT_FIELDS.join(', ')}`,
      addColumn,
    )
    .option('--encoding <name>', 'for a file that is not Unicode, such as windows-1256')
    .addOption(new Option('--date-order <order>', 'how to read 03/04/2027 or 27/04/03').choices(DATE_ORDERS))
    .option('--header-row <number>', 'the row with the headings, or 0 for none')
    .option('--json', 'for programs');
}

function addColumn(text: string, before: ImportFlags['column']): ImportFlags['column'] {
  const [, name = '', column = ''] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  const field = IMPORT_FIELDS.find((each) => each === name.trim().toLowerCase());
  if (field === undefined)
    throw new InvalidArgumentError(`Write FIELD=COLUMN, with one of: ${IMPORT_FIELDS.join(', ')}.`);
  const earlier = field === 'note' ? before?.['note_column'] : undefined;
  const isAdded = earlier !== undefined && earlier !== '0' && column !== '0';
  return { ...before, [`${field}_column`]: isAdded ? `${earlier},${column}` : column };
}

/** Returns the exit code: 1 if the file has errors or a question is open. */
export async function runImport(
  environment: Environment,
  terminal: Terminal,
  file: string,
  flags: ImportFlags,
): Promise<number> {
  try {
    const report = await importFile(environment, terminal, file, flags);
    terminal.print(flags.json === true ? JSON.stringify(report) : reportLines(report).join('\n'));
    return report.outcome === 'imported' || report.outcome === 'checked' ? 0 : 1;
  } catch (error) {
    if (flags.json === true && error instanceof Fault)
      terminal.print(JSON.stringify({ type: 'fault', code: error.code, error: error.message }));
    throw error;
  }
}

async function importFile(
  environment: Environment,
  terminal: Terminal,
  file: string,
  flags: ImportFlags,
): Promise<ImportReport> {
  const query: Record<string, string | undefined> = {
    ...flags.column,
    dry_run: flags.dryRun?.toString(),
    update: flags.update?.toString(),
    keep_longer_expiries: flags.keepLongerExpiries?.toString(),
    ignore_exported_at: flags.ignoreExportedAt?.toString(),
    accept_suspicious: flags.acceptSuspicious?.toString(),
    encoding: flags.encoding,
    date_order: flags.dateOrder,
    header_row: flags.headerRow,
  };
  const opened = await openImportFile(file);
  const job = {
    read: (offset: number, length: number) => opened.read(offset, length),
    actor: actorOfHost(),
    owner: null,
    mayOmitService: true,
    onProgress: createProgressPrinter(),
  };
  const readOnlySentence = 'This server is read-only. Import on the main server.';
  const work = { environment, program: 'proxpanel-cluster import', readOnlySentence, isNoSale: flags.dryRun === true };
  return withDatabase(work, async (connections, { awaitCopy }) => {
    const deps = {
      imports: createImportStore(connections),
      seal: createColumnSeal(environment.panelEncryptionKey),
      awaitCopy,
    };
    for (;;) {
      const report = await importSubscribers(deps, { ...job, options: parseInput(importQuerySchema, query) });
      if (report.question === null || !terminal.interactive || flags.json === true) return report;
      query[report.question.option] = await ask(terminal, report.question);
    }
  }).finally(() => opened.close());
}

async function ask(terminal: Terminal, question: ImportQuestion): Promise<string> {
  const answer = await terminal.ask(`${questionLines(question, false).join('\n')}\n>`);
  if (answer === '') throw new Fault('CONFIRMATION_NEEDED', 'Nothing was imported.');
  return answer.toLowerCase();
}
