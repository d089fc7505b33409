/** Remembers when a tool has last made a backup of the database (docs/backup.md). */
import {
  backupSchema,
  nightlyBackupSchema,
  type Backup,
  type BackupDoneBody,
  type NightlyBackup,
  type NightlyBackupBody,
  type SecondaryBackup,
} from '@proxpanel/contracts/cluster/backup';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { NodeFile } from '../ports/node-file.ts';
import type { ClusterRows, Ports } from '../ports/ports.ts';
import { isRestored } from '../ports/restored-server.ts';
import { makeEvent } from './record-event.ts';

type BackupContext = Pick<Ports, 'clock' | 'random' | 'rows'>;

/** Each secondary reports once a night, so its last result is among so many. */
const SECONDARY_RESULTS = 20;

/**
 * Call this on main, or on a standalone server. Writes the event only to the database: older panels do not know its type, and
 * would not read a journal with it. Faults: those of the database, so that the tool's script fails too.
 */
export async function recordBackup(context: BackupContext, body: BackupDoneBody, actor: string): Promise<void> {
  const { tool, server, size_bytes: bytes } = body;
  const message =
    bytes === null
      ? say('{tool} has made a backup on "{server}".', { tool, server })
      : say('{tool} has made a backup of {size_bytes} on "{server}".', { tool, server, size_bytes: bytes });
  await context.rows.appendEvents([makeEvent(context, { type: 'backup_done', message, actor, details: { ...body } })]);
}

/**
 * Returns the last backup; null if none is known.
 *
 * @throws Fault of the database.
 */
export async function readLastBackup({ rows }: Pick<BackupContext, 'rows'>): Promise<Backup | null> {
  const { events } = await rows.listEvents({ type: 'backup_done', limit: 1 });
  const [last] = events;
  const read = backupSchema.safeParse({ ...last?.details, at: last?.at });
  return read.success ? read.data : null;
}

/** As `recordBackup`, for a result of the nightly backup. */
export async function recordNightlyBackup(
  context: BackupContext,
  body: NightlyBackupBody,
  actor: string,
): Promise<void> {
  const { secondary_node_id: nodeId, ...result } = body;
  const eventAfter = (before: NightlyBackup | null | undefined, secondary: number | null): ClusterEvent => {
    const verifiedAt =
      result.state === 'verified' ? new Date(context.clock.nowMs()).toISOString() : before?.verified_at;
    return makeEvent(context, {
      type: secondary === null ? 'nightly_backup' : 'secondary_backup',
      nodeId: secondary,
      severity: result.state === 'failed' ? 'warning' : 'info',
      message: sayResult(result),
      actor,
      details: { ...result, verified_at: verifiedAt ?? null, ...(result.state === 'off' && { is_chosen: true }) },
    });
  };
  // A server also takes back what it has reported in its former role: a failure, or with `off` the promise of more backups.
  const takesBack = ({ server, state }: NightlyBackup): boolean =>
    server === result.server &&
    (result.state === 'off' ? state !== 'off' : result.state === 'verified' && state === 'failed');
  const mains = await readNightlyBackup(context);
  const secondaries = await readSecondaryBackups(context);
  const own = secondaries.find((last) => (nodeId === undefined ? takesBack(last) : last.nodeId === nodeId));
  const secondary = nodeId ?? own?.nodeId;
  await context.rows.appendEvents([
    ...(nodeId === undefined || (mains !== null && takesBack(mains)) ? [eventAfter(mains, null)] : []),
    ...(secondary === undefined ? [] : [eventAfter(own, secondary)]),
  ]);
}

function sayResult({ state, server, reason }: NightlyBackupBody): Sentence {
  if (state === 'failed') return say('The backup on "{server}" failed: {reason}', { server, reason });
  return state === 'off'
    ? say('Nightly backups are off on "{server}".', { server })
    : say('The backup on "{server}" passed its test restore.', { server });
}

/** Returns main's last result; null if none has ever run. Faults: those of the database. */
export async function readNightlyBackup({ rows }: Pick<BackupContext, 'rows'>): Promise<NightlyBackup | null> {
  const { events } = await rows.listEvents({ type: 'nightly_backup', limit: 1 });
  const [last] = events;
  const { data } = nightlyBackupSchema.safeParse(last?.details);
  return last === undefined || data === undefined ? null : { ...data, at: last.at };
}

/** Returns the last result of each member that has reported one lately. Faults: those of the database. */
export async function readSecondaryBackups({ rows }: Pick<BackupContext, 'rows'>): Promise<SecondaryBackup[]> {
  const { events } = await rows.listEvents({ type: 'secondary_backup', limit: SECONDARY_RESULTS });
  const results = events.flatMap(({ details, at, node_id: nodeId }) => {
    const { data } = nightlyBackupSchema.safeParse(details);
    return data === undefined || nodeId === null ? [] : { ...data, at, nodeId };
  });
  return results.filter(({ nodeId }, index) => results.findIndex((newer) => newer.nodeId === nodeId) === index);
}

/**
 * Call this when a server begins a cluster. A restored database has the reports of the old servers, but their schedules are gone.
 * Faults: those of the database.
 */
export async function endRestoredBackups(
  context: Pick<Ports, 'clock' | 'random'> & { readonly rows: ClusterRows },
  file: Pick<NodeFile, 'ended_membership'>,
  server: string,
  actor: string,
): Promise<void> {
  if (!isRestored(file)) return;
  const body = { state: 'off', server, reason: '' } as const;
  const details = { ...body, verified_at: null, is_chosen: false };
  await context.rows.appendEvents([
    makeEvent(context, { type: 'nightly_backup', message: sayResult(body), actor, details }),
  ]);
}
