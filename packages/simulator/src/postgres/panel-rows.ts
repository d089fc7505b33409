/**
 * The rows that clients write. Few schedules read them, so the simulator does not store them. It computes them from the number and the
 * time of each WAL record.
 *
 * - Each record creates a row in `writes`. Two mains give the same ids to different rows. Some rows refer to the row before them.
 * - Some records also change or delete a row of `notes`. Two mains may change the same note.
 * - With RADIUS traffic, each record reports a session in `radacct` instead. Two mains hear of the same sessions.
 */
import type { MainsColumn } from '@proxpanel/cluster/ports/lost-row-ports';
import { HIDDEN } from '@proxpanel/contracts/cluster/lost-rows';
import type { RowChange } from './cluster-tables.ts';
import type { WalRecord } from './wal.ts';

const NOTES = 40;
const RECORDS_PER_SESSION = 12;

/** `mostly_radius`: a few records write a business row too. */
export type Traffic = 'business' | 'radius' | 'mostly_radius' | 'idle';

function column(name: string, facts: Partial<MainsColumn> = {}): MainsColumn {
  const usual = { is_key: false, is_counted: false, is_generated: false, may_be_secret: false, is_required: false };
  return { name, ...usual, ...facts };
}

/** `origin` names the record that wrote the row. Two different records never have the same origin. */
export const COLUMNS: Readonly<Record<string, readonly MainsColumn[]>> = {
  writes: [
    ...[column('id', { is_key: true, is_counted: true }), column('origin'), column('parent_id')],
    column('password', { may_be_secret: true, is_required: true }),
  ],
  notes: [column('id', { is_key: true }), column('origin')],
  radacct: [
    column('radacctid', { is_key: true, is_counted: true }),
    ...['acctuniqueid', 'acctsessionid', 'username', 'acctoutputoctets', 'acctstoptime'].map((name) => column(name)),
  ],
};

/** A row, with the record that has last changed it. */
export interface RowVersion extends RowChange {
  readonly record: WalRecord;
}

export function originOf({ lsn, writtenMs, timeline }: WalRecord): string {
  return `${String(lsn)} at ${String(writtenMs)} ms on ${timeline.beganOn}`;
}

export function placeOf({ table, id }: Pick<RowChange, 'table' | 'id'>): string {
  return `${table} ${id}`;
}

/** Yields all changes of the records after `forkLsn`, newest first. */
export function* changesAfter(end: WalRecord, forkLsn: number, traffic: Traffic = 'business'): Generator<RowVersion> {
  for (let record: WalRecord | null = end; record !== null && record.lsn > forkLsn; record = record.before) {
    for (const change of changesOf(record, traffic)) yield { ...change, record };
  }
}

/** Returns the newest version of each row that was changed after `forkLsn`, by its place. Newest first. */
export function rowsAfter(end: WalRecord, forkLsn: number, traffic?: Traffic): ReadonlyMap<string, RowVersion> {
  const rows = new Map<string, RowVersion>();
  for (const version of changesAfter(end, forkLsn, traffic)) {
    if (!rows.has(placeOf(version))) rows.set(placeOf(version), version);
  }
  return rows;
}

/** A session's place is its `acctuniqueid`. Either main may have the higher counter, or the Stop. */
function sessionOf({ number, writtenMs }: WalRecord): RowChange {
  const id = String(Math.floor(number / RECORDS_PER_SESSION));
  const mixed = number * 31 + Math.floor(writtenMs / 70);
  const names = { radacctid: id, acctuniqueid: id, acctsessionid: id, username: 'anna' };
  const acctstoptime = mixed % 3 === 0 ? new Date(writtenMs).toISOString() : null;
  return { table: 'radacct', id, values: { ...names, acctoutputoctets: String(mixed % 1_000), acctstoptime } };
}

function changesOf(record: WalRecord, traffic: Traffic): RowChange[] {
  const { number, before, tables, writtenMs } = record;
  const origin = originOf(record);
  const note = (index: number, isDeleted: boolean): RowChange => {
    const id = String(index % NOTES);
    return { table: 'notes', id, values: isDeleted ? null : { id, origin } };
  };
  if (before === null) return Array.from({ length: NOTES }, (_, index) => note(index, false));
  const id = String(number);
  const values = { id, origin, parent_id: number % 2 === 0 ? String(number - 1) : null, password: `${HIDDEN}code` };
  const isBusiness = traffic === 'business' || (traffic === 'mostly_radius' && number % 40 === 0);
  const changes: RowChange[] = isBusiness ? [{ table: 'writes', id, values }] : [];
  const added = tables.additions === before.tables.additions ? null : (tables.additions.at(-1)?.change ?? null);
  if (added !== null) changes.push(added);
  else if (traffic === 'radius' || traffic === 'mostly_radius') changes.push(sessionOf(record));
  else if (isBusiness && number % 9 === 0) changes.push(note(number + Math.floor(writtenMs / 70), number % 4 === 0));
  return changes;
}
