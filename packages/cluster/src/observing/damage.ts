/** Remembers that PostgreSQL has found damaged data, until a new clone or an admin's dismissal (docs/safety.md#damage). */
import type { Damage } from '@proxpanel/contracts/cluster/damage';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { DatabaseFiles } from '../ports/database-files.ts';
import { recordEvent } from '../state/record-event.ts';
import { withDamage, withoutDamage } from '../state/saved-damage.ts';
import type { ObservingContext } from './context.ts';

type Knowledge = Pick<ObservingContext, 'nodeFile' | 'memory'>;

/** Returns null while PostgreSQL cannot be asked. */
export async function readDatabaseFiles({ database }: ObservingContext): Promise<DatabaseFiles | null> {
  if (database.view().isSuperuser !== true) return null;
  try {
    return await database.inspectFiles();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return null;
  }
}

/** A time in the future comes from a clock that was ahead, and proves nothing. */
export function isCreatedAfter(files: DatabaseFiles | null, at: string, nowMs: number): boolean {
  return files !== null && Date.parse(files.createdAt) > Date.parse(at) && Date.parse(files.createdAt) <= nowMs;
}

/** Records new damage, and forgets that of a data directory which was replaced. */
export async function noteDamage(context: ObservingContext, files: DatabaseFiles | null): Promise<void> {
  const { nodeFile, database, clock } = context;
  const { damage: known, checksum_failed_at: notedAt, join_script: script, membership } = nodeFile.get();
  // An unfinished script may still put the old data back.
  const isGone = ({ at }: Damage): boolean => script?.finished !== false && isCreatedAfter(files, at, clock.nowMs());
  if (known !== undefined && isGone(known)) await nodeFile.updateOrRemember(withoutDamage);
  const failure = files?.checksumFailure ?? null;
  const found = database.takeCorruption() ?? files?.shortWalFile ?? (failure?.at === notedAt ? null : failure);
  if (found === null || isGone(found) || nodeFile.get().damage !== undefined) return;
  await nodeFile.updateOrRemember((file) => withDamage(file, found));
  await recordEvent(context, {
    type: 'damage_found',
    actor: 'system',
    severity: 'critical',
    nodeId: membership?.node_id ?? null,
    message: say('PostgreSQL found damaged data on "{name}": {message}', {
      name: membership?.display_name ?? context.own.address,
      message: found.message,
    }),
  });
}

/** Reads this server's tables, because PostgreSQL tells the panel nothing of another program's errors. */
export async function findDamage(context: ObservingContext): Promise<void> {
  await context.database.readAllTables();
  await noteDamage(context, await readDatabaseFiles(context));
}

/** Forgets all damage that this server has found so far. The next error raises it again. */
export async function dismissDamage(context: ObservingContext, actor: string): Promise<void> {
  const { damage, membership } = context.nodeFile.get();
  if (damage === undefined) return;
  const files = await readDatabaseFiles(context);
  context.database.takeCorruption();
  await context.nodeFile.update((file) => withoutDamage(file, files?.checksumFailure?.at));
  const name = membership?.display_name ?? context.own.address;
  await recordEvent(context, {
    type: 'damage_dismissed',
    actor,
    nodeId: membership?.node_id ?? null,
    message: say('{actor} dismissed the report of damaged data on "{name}".', { actor, name }),
  });
}

/** Silence repairs nothing, so a member's last reply counts however old it is. */
export function damageOf({ nodeFile, memory }: Knowledge, nodeId: number): Damage | undefined {
  const { membership, damage } = nodeFile.get();
  return nodeId === membership?.node_id ? damage : memory.probes.get(nodeId)?.reply?.damage;
}

/** The warning before a switchover to this member. A failover has none: a damaged main is better than no main. */
export function warnOfDamage(
  context: Knowledge,
  { node_id: nodeId, display_name: name }: { readonly node_id: number; readonly display_name: string },
): Reason[] {
  if (damageOf(context, nodeId) === undefined) return [];
  return [{ code: 'data_damaged', ...say('The data on "{name}" are damaged. Clone it again first.', { name }) }];
}
