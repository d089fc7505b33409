/** `proxpanel-cluster old-data`: the data that a join or a rejoin has moved aside. */
import { confirmYes, type Terminal } from '../terminal.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { bytesInWords } from '@proxpanel/contracts/messages/say';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { deleteOldData, listOldData } from '@proxpanel/adapters/postgres/server/diagnostics';
import { switchToOwnerOf } from '../cli-environment.ts';
import { withSuperuser } from '../with-superuser.ts';

export interface OldDataOptions {
  readonly delete?: boolean;
  readonly yes?: boolean;
}

/**
 * Lists the old data, or deletes them. PostgreSQL itself does both. So this also works if PostgreSQL is in a container, and it
 * never deletes a file that PostgreSQL's user may not delete. Faults: BLOCKED while a join runs, DATABASE_DOWN, and those of
 * `confirmYes`.
 */
export async function runOldData(environment: Environment, terminal: Terminal, options: OldDataOptions): Promise<void> {
  switchToOwnerOf(environment.stateDir);
  await withSuperuser(environment, async (pool) => {
    const { found, isNeeded } = await listOldData(pool);
    for (const { path, bytes } of found) terminal.say(`${bytesInWords(bytes).padStart(8)}  ${path}`);
    if (found.length === 0) terminal.say('No join has left old data.');
    if (options.delete !== true || found.length === 0) return;
    if (isNeeded) throw new Fault('BLOCKED', 'A join has not ended yet, and may need these data again.');
    await confirmYes(terminal, 'Delete these directories? They cannot be restored.', options.yes === true);
    await deleteOldData(pool);
    terminal.say('Deleted.');
  });
}
