/** The reasons against restoring a backup (docs/safety.md#restores). Each function throws the fault BLOCKED. */
import { z } from 'zod';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import { addLocalesCommand } from '@proxpanel/contracts/messages/add-locales';
import { Fault } from '@proxpanel/contracts/fault';
import { quoted, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { parseEnvFile } from '../env-file.ts';
import type { Member } from './restored-node-file.ts';

/** Reads only one field of node.json. So it also understands the file of another version. */
const memberSchema = z.object({ membership: z.object({ is_active: z.literal(true) }) });

/**
 * The other servers of the cluster have newer data than a backup. If this server took writes beside them, there would be two
 * histories. So any answer at all stops the restore.
 */
export async function refuseWhileClusterLives(
  members: readonly Member[],
  answersAt: (apiUrl: string) => Promise<boolean>,
): Promise<void> {
  const answers = await Promise.all(members.map(({ apiUrl }) => answersAt(apiUrl)));
  const living = members.find((_, index) => answers[index]);
  if (living === undefined) return;
  throw new Fault(
    'BLOCKED',
    `"${living.name}" answers at ${living.apiUrl}: its cluster lives, and has newer data than this backup. ` +
      'To replace a server, join that cluster instead. To look at the backup on a server of its own, add --apart.',
  );
}

/**
 * Without a DATABASE_URL of its own, this server gets the one of the backup. That may lead to the database of the old
 * cluster.
 *
 * @param own the content of `envFile`, which has this server's own variables.
 */
export function refuseForeignDatabase(own: string, envFile: string, isDatabaseHere: boolean): void {
  if (parseEnvFile(own)['DATABASE_URL'] !== undefined || isDatabaseHere) return;
  const sentence = `The backup's DATABASE_URL leads to another machine. First write your own into ${envFile}.`;
  throw new Fault('BLOCKED', sentence);
}

/** A member that forgets its cluster would leave its slot and its logins on main. So it has to leave first. */
export function refuseMember(nodeFile: string): void {
  if (!memberSchema.safeParse(parseJson(nodeFile)).success) return;
  throw new Fault('BLOCKED', 'This server is in a cluster. First leave it: Settings → Cluster.');
}

/** PostgreSQL can neither create nor open a database without its locale. It sees a new locale only after a restart. */
export function refuseMissingLocales(missing: readonly string[], commands: HostCommands): void {
  if (missing.length === 0) return;
  const add = addLocalesCommand(missing);
  const remedy =
    commands.in_postgres === ''
      ? `Run this on PostgreSQL's machine, then restore again: ${add} && ${commands.restart_postgres}`
      : `Add this to the image of PostgreSQL, then restore again: RUN apt-get update && ${add}`;
  const names = missing.map(quoted).join(', ');
  throw new Fault(
    'BLOCKED',
    `The backup's database needs the locale ${names}, which is missing. Nothing was changed. ${remedy}`,
  );
}
