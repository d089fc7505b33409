/** `proxpanel-cluster undo`: lists the recent changes of many subscribers, and undoes one (docs/mass-changes.md#undo). */
import type { Command } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { createMassChangeStore } from '@proxpanel/adapters/postgres/panel-store/mass-changes/store';
import type { UndoReply } from '@proxpanel/contracts/panel/undo';
import { undoChange } from '@proxpanel/panel/mass-changes/undo-change';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { actorOfHost } from '../cli-environment.ts';
import { printable } from '../import/report-lines.ts';
import { createProgressPrinter } from '../progress-printer.ts';
import { confirmYes, type Terminal } from '../terminal.ts';
import { changeLines, leftLines, previewLines, resultLine } from '../undo/undo-lines.ts';
import { withDatabase } from '../with-database.ts';

const PROGRAM = 'proxpanel-cluster undo';
const LISTED = { newest: 20, all: 100_000 } as const;

interface UndoFlags {
  readonly all?: boolean;
  readonly dryRun?: boolean;
  readonly renewals: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

export function addUndoCommand(program: Command, readEnvironment: () => Environment, terminal: Terminal): void {
  program
    .command('undo')
    .argument('[id]', 'the change to undo; without it, the recent ones are listed')
    .description('undo an import, a bulk action or SQL that has changed many subscribers')
    .option('--all', `list more than the newest ${String(LISTED.newest)}`)
    .option('--dry-run', 'show the preview, but save nothing')
    .option('--no-renewals', 'leave those who have renewed since, instead of adding their renewals to the old expiry')
    .option('--yes', 'do not ask')
    .option('--json', 'for programs')
    .action((id: string | undefined, flags: UndoFlags) =>
      id === undefined ? list(readEnvironment(), terminal, flags) : undo(readEnvironment(), terminal, id.trim(), flags),
    );
}

async function list(environment: Environment, terminal: Terminal, { all, json }: UndoFlags): Promise<void> {
  const changes = await withDatabase({ environment, program: PROGRAM, readOnlySentence: null }, (connections) =>
    createMassChangeStore(connections).list({ limit: all === true ? LISTED.all : LISTED.newest }),
  );
  terminal.print(json === true ? JSON.stringify(changes) : changeLines(changes).map(printable).join('\n'));
}

async function undo(environment: Environment, terminal: Terminal, id: string, flags: UndoFlags): Promise<void> {
  const say = (lines: readonly string[]): void => terminal.say(lines.map(printable).join('\n'));
  const run = (isPreview: boolean): Promise<UndoReply> => runUndo(environment, id, flags.renewals, isPreview);
  const isDryRun = flags.dryRun === true;
  const isConfirmed = flags.yes === true;
  if (flags.json === true) {
    if (!isDryRun) await confirmYes(terminal, 'Undo this change?', isConfirmed);
    terminal.print(JSON.stringify(await run(isDryRun)));
    return;
  }
  const preview = await run(true);
  say(previewLines(preview, flags.renewals));
  const { reverted, restored, removed } = preview.counts;
  if (isDryRun || reverted + restored + removed === 0) {
    terminal.say(isDryRun ? 'Dry run: nothing was changed.' : 'There is nothing to undo.');
    return;
  }
  await confirmYes(terminal, 'Undo this change?', isConfirmed);
  const result = await run(false);
  const isAsPreviewed = JSON.stringify(result.left) === JSON.stringify(preview.left);
  say([...(isAsPreviewed ? [] : leftLines(result)), resultLine(result)]);
}

/** Opens the database anew, so that a question holds no lock, and the role is checked after the answer. */
function runUndo(environment: Environment, id: string, addsRenewals: boolean, isPreview: boolean): Promise<UndoReply> {
  const readOnlySentence = 'This server is read-only. Undo on the main server.';
  return withDatabase(
    { environment, program: PROGRAM, readOnlySentence, isNoSale: isPreview },
    async (connections, copyWait) => {
      const seal = createColumnSeal(environment.panelEncryptionKey);
      const print = createProgressPrinter();
      const reply = await undoChange(
        { massChanges: createMassChangeStore(connections), seal, awaitCopy: copyWait.awaitCopy },
        {
          id,
          actor: actorOfHost(),
          preview: isPreview,
          add_renewals: addsRenewals,
          maxLeft: Infinity,
          onProgress: (progress) => print({ ...progress, phase: isPreview ? 'checking' : 'saving' }),
        },
      );
      if (!isPreview) await copyWait.requireCopy();
      return reply;
    },
  );
}
