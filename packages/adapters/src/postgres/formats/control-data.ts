/** Reads the output of pg_controldata, for a PostgreSQL that has stopped or is stopping. */
import { Fault } from '@proxpanel/contracts/fault';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { ShutdownRecord } from '@proxpanel/cluster/ports/postgres-ports';

/**
 * Returns the LSN at which the record of the latest checkpoint begins.
 *
 * @throws Fault HOST_FAULT when the text does not contain it. Also when PostgreSQL was not shut down cleanly, because its
 *   WAL may then continue far beyond its latest checkpoint.
 */
export function latestCheckpointIn(text: string): bigint {
  const state = /^Database cluster state: +(.+?) *$/m.exec(text)?.[1] ?? 'unknown';
  const lsn = /^Latest checkpoint location: +([0-9A-F]{1,8}\/[0-9A-F]{1,8}) *$/m.exec(text)?.[1];
  if (lsn === undefined) throw new Fault('HOST_FAULT', 'pg_controldata does not say where the latest checkpoint is.');
  if (state !== 'shut down' && state !== 'shut down in recovery') {
    throw new Fault('HOST_FAULT', `PostgreSQL was not shut down in order: its control file says "${state}".`);
  }
  return parseLsn(lsn);
}

/**
 * Returns the last checkpoint of a main that was shut down cleanly. null when the control file says anything else. If
 * somebody has started PostgreSQL again as a standby since then, the file says "in archive recovery" and later "shut down in
 * recovery".
 */
export function shutdownRecordIn(text: string): ShutdownRecord | null {
  const valueOf = (name: string): string | undefined => new RegExp(`^${name}: +(.+?) *$`, 'm').exec(text)?.[1];
  const lsn = valueOf('Latest checkpoint location');
  const timeline = Number(valueOf("Latest checkpoint's TimeLineID"));
  const systemIdentifier = valueOf('Database system identifier');
  // PostgreSQL may have written the file while pg_controldata read it. In this case the checksum is wrong, and the next call
  // will succeed.
  if (/^WARNING/m.test(text) || valueOf('Database cluster state') !== 'shut down') return null;
  if (lsn === undefined || systemIdentifier === undefined || !Number.isInteger(timeline)) return null;
  return { lsn: parseLsn(lsn), timeline, systemIdentifier: asSqlSaysIt(systemIdentifier) };
}

/** Returns the number as SQL shows it, with a sign. pg_controldata prints it without a sign. */
function asSqlSaysIt(systemIdentifier: string): string {
  return BigInt.asIntN(64, BigInt(systemIdentifier)).toString();
}
