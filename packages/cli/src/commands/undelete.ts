/** The hidden commands that `proxpanel-backup undelete` calls before and after its test restore (packaging/backup/undelete.sh). */
import { Argument, type Command } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { readExport } from '@proxpanel/adapters/postgres/undelete/read-export';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { actorOfHost } from '../cli-environment.ts';
import type { CommandsCopyWait } from '../copy-wait.ts';
import { decodeEnvFile, parseEnvFile } from '../env-file.ts';
import { printable } from '../import/report-lines.ts';
import { previewLines, resultLines } from '../undelete/plan-lines.ts';
import { prepareExport, undelete } from '../undelete/undelete.ts';
import { withDatabase } from '../with-database.ts';

const STEPS = ['dry-run', 'preview', 'save'] as const;
/** The exit code of a preview that has found subscribers to bring back. */
const ASK = 10;

interface Host {
  readonly readEnvironment: () => Environment;
  readonly setExitCode: (code: number) => void;
}

export function addUndeleteCommands(program: Command, host: Host): void {
  program
    .command('undelete-script', { hidden: true })
    .argument('[names...]')
    .option('--deleted-after <time>')
    .action(async (names: string[], { deletedAfter }: { deletedAfter?: string }) => {
      const { script, sentence } = await onMain(host.readEnvironment(), (database) =>
        prepareExport(database, { names, deletedAfter }),
      );
      if (sentence !== null) process.stderr.write(`${sentence}\n`);
      await printWhole(script);
    });
  program
    .command('undelete-rows', { hidden: true })
    .addArgument(new Argument('<step>').choices(STEPS))
    .argument('<backup>')
    .action(async (step: (typeof STEPS)[number], backup: string) => {
      host.setExitCode(await runStep(host.readEnvironment(), step, backup));
    });
}

function onMain<Result>(
  environment: Environment,
  work: (database: Connections, copyWait: CommandsCopyWait) => Promise<Result>,
): Promise<Result> {
  const readOnlySentence = 'This server is read-only. Run this on main, with a copy of the backup.';
  return withDatabase({ environment, program: 'proxpanel-backup undelete', readOnlySentence }, work);
}

/** Standard input has the backup's variables as one line of base64, and then the export. Returns 1 if somebody is left out. */
async function runStep(environment: Environment, step: (typeof STEPS)[number], backup: string): Promise<number> {
  const lines = linesOf(process.stdin.setEncoding('utf8'));
  const variables = parseEnvFile(decodeEnvFile(Buffer.from((await lines.next()).value ?? '', 'base64')));
  const seals = {
    own: createColumnSeal(environment.panelEncryptionKey),
    ofBackup: createColumnSeal(variables['PANEL_ENCRYPTION_KEY'] ?? null),
  };
  const audit = step === 'save' ? { actor: actorOfHost(), backup } : null;
  const saved = await readExport(lines);
  const plan = await onMain(environment, async (database, copyWait) => {
    const done = await undelete(database, saved, seals, audit);
    if (step === 'save') await copyWait.requireCopy();
    return done;
  });
  const report = step === 'save' ? resultLines(plan) : previewLines(plan, step === 'dry-run');
  if (step === 'dry-run') report.push('Dry run: nothing was changed.');
  await printWhole(`${report.map(printable).join('\n')}\n`);
  if (step === 'preview' && plan.returning.length > 0) return ASK;
  return plan.leftOut.length > 0 ? 1 : 0;
}

/** Node's readline also ends a line at U+2028, which a note may contain. */
async function* linesOf(chunks: AsyncIterable<string>): AsyncGenerator<string, undefined> {
  let rest = '';
  for await (const chunk of chunks) {
    const lines = chunk.split('\n');
    lines[0] = rest + (lines[0] ?? '');
    rest = lines.pop() ?? '';
    yield* lines;
  }
}

/** The program exits without waiting for a full pipe. */
const printWhole = (text: string): Promise<void> =>
  new Promise((resolve) => process.stdout.write(text, () => resolve()));
