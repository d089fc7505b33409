/** The hidden commands by which `proxpanel-backup` asks and tells the panel (packaging/backup/). */
import { Argument, type Command } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { createClusterRows } from '@proxpanel/adapters/postgres/rows/cluster-rows';
import { readLastBackup, readNightlyBackup } from '@proxpanel/cluster/state/record-backup';
import type { NightlyBackupBody } from '@proxpanel/contracts/cluster/backup';
import { awaitBackupTurn } from '../cluster/backup-turn.ts';
import { findChoiceAgainstBackups } from '../backup/default-backups.ts';
import { asReason } from '../cluster/backup-done.ts';
import type { OpenPanel } from '../cluster/panel.ts';
import { withSuperuser } from '../with-superuser.ts';

/** Just below the time that `proxpanel-backup` gives a command. */
const SEARCH_LIMIT_MS = 29 * 60_000;

interface Host {
  readonly readEnvironment: () => Environment;
  readonly withPanel: (name: string, work: (panel: OpenPanel) => Promise<void>) => Promise<void>;
  readonly say: (line: string) => void;
}

interface Result {
  readonly server: string;
  readonly reason?: string;
  readonly size?: string;
}

export function addBackupSteps(program: Command, { readEnvironment, withPanel, say }: Host): void {
  // Prints nothing if backups may be turned on. It asks the database, because the panel may just be starting.
  program.command('backup-choice', { hidden: true }).action(async () => {
    const environment = readEnvironment();
    const { membership } = await readNodeFile(environment.stateDir);
    const choice = await withSuperuser(environment, async (pool) => {
      const context = { rows: createClusterRows(pool) };
      const [last, nightly] = [await readLastBackup(context), await readNightlyBackup(context)];
      return findChoiceAgainstBackups({ declined: membership?.settings.setup_declined ?? [], last, nightly });
    });
    if (choice !== null) say(choice);
  });

  // Its first line is `main`, `secondary`, or `nobody` and the reason.
  program.command('backup-turn', { hidden: true }).action(() =>
    withPanel('backup-turn', async (panel) => {
      const turn = await awaitBackupTurn(panel, (why) => process.stderr.write(`Waiting, because ${why}.\n`));
      say(turn.as === 'nobody' ? `nobody ${turn.why}` : turn.as);
    }),
  );

  program
    .command('backup-report', { hidden: true })
    .addArgument(new Argument('<state>').choices(['verified', 'failed', 'off']))
    .requiredOption('--server <name>')
    .option('--reason <text>')
    .option('--size <bytes>')
    .action((state: NightlyBackupBody['state'], result: Result) =>
      withPanel('backup-report', (panel) => report(panel, state, result)),
    );

  program.command('find-damage', { hidden: true }).action(() =>
    withPanel('find-damage', async ({ api, runs }) => {
      // This process would hold the lock of a stopped panel, which could not start meanwhile.
      if (runs) await api.call('findDamage', { body: {}, timeoutMs: SEARCH_LIMIT_MS });
    }),
  );
}

/** The result counts for the role that this server has now, which may have changed since the dump. */
async function report({ api }: OpenPanel, state: NightlyBackupBody['state'], result: Result): Promise<void> {
  const { server, reason, size } = result;
  const { nodes } = await api.call('clusterStatus');
  const secondary = nodes.find((node) => node.is_self && !node.is_main && node.status !== 'removed');
  const body = { state, server, reason: asReason(reason ?? '') };
  if (secondary === undefined) {
    if (size !== undefined)
      await api.call('backupDone', { body: { tool: 'pg_dump', server, size_bytes: Number(size) } });
    await api.call('nightlyBackup', { body });
  } else if (nodes.every(({ is_main: isMain, version }) => !isMain || version === secondary.version)) {
    // A secondary makes no backup beside a main of another version, which may refuse this field.
    await api.call('nightlyBackup', { body: { ...body, secondary_node_id: secondary.id } });
  }
}
