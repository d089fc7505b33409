/** Reads what an undo must know beside its subscribers' own entries. No other undo runs meanwhile. */
import { BOOKKEEPING } from '@proxpanel/contracts/panel/field-groups';
import type { Validity } from '@proxpanel/contracts/panel/renewed-expiry';
import type { UndoFacts, WriterKind } from '@proxpanel/panel/mass-change-ports';
import { isSecretColumn } from '../../lost-rows/row-tables.ts';
import { readAuditedWriters } from './audited-writers.ts';
import type { ReadChange } from './read-change.ts';
import type { Query } from './transaction.ts';

/** An admin's own columns are among them. */
const COLUMNS_SQL = `
  SELECT attname AS name FROM pg_attribute
   WHERE attrelid = 'subscribers'::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '' AND attidentity <> 'a'
     AND attname <> 'open_sessions'`;

export async function readUndoFacts(query: Query, change: ReadChange): Promise<UndoFacts> {
  const found = await query<{ name: string }>(COLUMNS_SQL);
  const columns = found.map(({ name }) => name).filter((name) => !BOOKKEEPING.has(name));
  const resellers = await query<{ id: number }>("SELECT id FROM users WHERE role = 'reseller'");
  return {
    columns: new Set(columns),
    secrets: columns.filter(isSecretColumn),
    writers: await readWriters(query, change),
    services: await readServices(query, change),
    payerIds: change.payerIds,
    resellerIds: new Set(resellers.map(({ id }) => id)),
  };
}

async function readWriters(query: Query, change: ReadChange): Promise<UndoFacts['writers']> {
  const kinds = new Map<string, WriterKind>(
    change.laterWriters.map((each) => [each.writer, each.is_recovery ? 'recovery' : 'sql']),
  );
  const audited = await readAuditedWriters(query);
  for (const { writer, action, is_renewal: isRenewal } of audited) {
    if (isRenewal) kinds.delete(writer);
    else kinds.set(writer, action === 'undo' ? 'cancelled' : 'no_sale');
  }
  for (const { target } of audited) if (target !== null) kinds.set(target, 'cancelled');
  for (const { writer, target } of audited) if (target === change.writer) kinds.set(writer, 'own_undo');
  return kinds;
}

async function readServices(query: Query, { deletedServices }: ReadChange): Promise<UndoFacts['services']> {
  const services = await query<Validity & { id: number; name: string }>(
    'SELECT id, name, expiry_value, expiry_unit FROM services',
  );
  const byName = new Map(services.map((service) => [service.name, service]));
  const namesakes = deletedServices.flatMap(({ id, name }) => {
    const namesake = byName.get(name);
    return namesake === undefined ? [] : [[id, namesake] as const];
  });
  return new Map([...namesakes, ...services.map((service) => [service.id, service] as const)]);
}
