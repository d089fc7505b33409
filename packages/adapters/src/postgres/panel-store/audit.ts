/**
 * Functions for all changes of the panel's rows. Each change writes a row of the audit log in the same transaction. It also
 * checks that nobody else has changed the row since the caller read it.
 */
import { sql, type Transaction } from 'kysely';
import pg from 'pg';
import { Fault, type ErrorCode } from '@proxpanel/contracts/fault';
import { callerAddress } from '@proxpanel/panel/caller-address';
import type { DatabasePool } from '../connections/pool.ts';
import type { Tables } from '../connections/tables.ts';
import type { AuditedAct, AuditTrail } from '@proxpanel/panel/ports';
import { withPendingKey } from './idempotency-keys.ts';
import { retryWhileLocked } from './lock-waits.ts';
import { outcomeUnknown } from '../connections/outcome-unknown.ts';

export type Changing = Transaction<Tables>;
/** Writes one row of the audit log for each act. */
export type Audit = (...acts: AuditedAct[]) => Promise<void>;
type Work<Result> = (db: Changing, audit: Audit) => Promise<Result>;
type IsLost = Parameters<typeof withPendingKey>[2];

/** Just below the time limit of a statement, so that a lock gives BUSY and not DATABASE_DOWN. */
const PATIENT_LOCK_TIMEOUT_MS = 4_500;

/**
 * Runs `work` and writes its row of the audit log and its idempotency key in one transaction. So all are saved, or none.
 *
 * After a fault, nothing was saved. There is one exception: DATABASE_DOWN with the reason `outcome_unknown`.
 *
 * If `work` meets a lock, it is rolled back and runs again, so it must change nothing but the database.
 *
 * @throws Fault BUSY if the lock stays for about a second.
 */
export function withAuditRow<Result>(panel: DatabasePool, work: Work<Result>): Promise<Result> {
  return retryWhileLocked(panel, (lockTimeoutMs) => runTransaction(panel, work, lockTimeoutMs));
}

/**
 * Like `withAuditRow`, but runs `work` only once, and waits longer for a lock. It is for large work, and for work with an effect
 * outside the database.
 */
export function withPatientAuditRow<Result>(panel: DatabasePool, work: Work<Result>, isLost?: IsLost): Promise<Result> {
  return runTransaction(panel, work, PATIENT_LOCK_TIMEOUT_MS, isLost);
}

/** Lets the rest of a transaction of `withAuditRow` wait as long as one of `withPatientAuditRow`. */
export function bePatient(db: Changing): Promise<void> {
  return setLockTimeout(db, PATIENT_LOCK_TIMEOUT_MS);
}

async function setLockTimeout(db: Changing, ms: number): Promise<void> {
  await sql`SET LOCAL lock_timeout = ${sql.lit(ms)}`.execute(db);
}

async function runTransaction<Result>(
  panel: DatabasePool,
  work: Work<Result>,
  lockTimeoutMs: number,
  isLost?: IsLost,
): Promise<Result> {
  const address = callerAddress.getStore();
  let committing = false;
  const run = async (db: Changing): Promise<Result> => {
    let from: { address?: string } | undefined;
    const audit: Audit = async (...acts) => {
      from ??= address !== undefined && (await hasAddresses(db)) ? { address } : {};
      const rows = acts.map(({ actor, action, entity, entityId, changes }) => ({
        ...{ actor, action, entity, entity_id: String(entityId), changes: JSON.stringify(changes) },
        ...from,
      }));
      await db.insertInto('audit_log').values(rows).execute();
    };
    // The limit begins after the wait for the idempotency key, which has its own.
    const limited = (): Promise<Result> => setLockTimeout(db, lockTimeoutMs).then(() => work(db, audit));
    const result = await withPendingKey(db, limited, isLost);
    committing = true;
    return result;
  };
  try {
    return await panel.guard(() => panel.db.transaction().execute(run));
  } catch (error) {
    if (committing && error instanceof Fault && error.code === 'DATABASE_DOWN') throw outcomeUnknown(error);
    throw error;
  }
}

/** A server that takes over from an older panel takes writes a moment before it has added this column. They must not fail. */
async function hasAddresses(db: Changing): Promise<boolean> {
  const column = sql`SELECT FROM pg_attribute WHERE attrelid = 'audit_log'::regclass AND attname = 'address'`;
  return (await column.execute(db)).rows.length > 0;
}

/** Key: a column with a secret. Value: its name in the audit log, which never contains the secret itself. */
const SECRETS: Readonly<Record<string, string>> = {
  password_hash: 'password',
  password_sealed: 'password',
  secret_sealed: 'secret',
};

/**
 * Returns the columns of `row` for the audit log. `said` returns what the log says about a column. About a secret, the log
 * says only `word`.
 */
function describe(row: object, word: string, said: (name: string, value: unknown) => unknown): Record<string, unknown> {
  const given = Object.entries(row as Record<string, unknown>).filter(([, value]) => value !== undefined);
  return Object.fromEntries(
    given.map(([name, value]): [string, unknown] => {
      const secret = SECRETS[name];
      return secret === undefined ? [name, said(name, value)] : [secret, word];
    }),
  );
}

/** Returns the columns of a new row for the audit log. Instead of a secret, they contain the word `set`. */
export function withoutSecrets(row: object): Record<string, unknown> {
  return describe(row, 'set', (_, value) => value);
}

/** Returns the changed columns as [before, after]. Columns that `after` does not name, or that are equal, are left out. */
export function differences(before: object, after: object): Record<string, unknown> {
  const old = before as Record<string, unknown>;
  const changed = Object.entries(after as Record<string, unknown>).filter(([name, value]) => old[name] !== value);
  return describe(Object.fromEntries(changed), 'changed', (name, value) => [old[name] ?? null, value]);
}

/**
 * Refuses a change if somebody else has changed the row since the caller read it.
 *
 * @throws Fault ROW_CHANGED.
 */
export function requireSameVersion(what: string, seen: number, now: number): void {
  if (seen === now) return;
  throw new Fault(
    'ROW_CHANGED',
    `Somebody else has changed ${what} meanwhile; nothing was saved. Read the new values first.`,
  );
}

export function requireRow<Row>(row: Row | undefined, what: string): Row {
  if (row === undefined) throw new Fault('NOT_FOUND', `There is no such ${what}.`);
  return row;
}

export interface Refusals {
  /** Key: a column. Value: the sentence when another row has the same value already. */
  readonly duplicate?: Readonly<Record<string, string>>;
  /** The sentence for the case that a row cannot be removed, because other rows refer to it. */
  readonly inUse?: string;
  /**
   * Key: the column in the name of a CHECK constraint. Value: the sentence for the case that this constraint refuses the
   * value.
   */
  readonly check?: Readonly<Record<string, string>>;
}

/**
 * Returns a function for `catch`. It turns errors of PostgreSQL's constraints into faults, and throws all other errors
 * again.
 */
export function faultsOfConstraints({ duplicate = {}, inUse, check = {} }: Refusals) {
  return (error: unknown): never => {
    if (!(error instanceof pg.DatabaseError)) throw error;
    const refuse = (code: ErrorCode, sentence: string | undefined, field?: string): void => {
      if (sentence === undefined) return;
      throw new Fault(code, sentence, { cause: error, field });
    };
    const columns = constrainedColumns(error);
    if (error.code === '23505') {
      const field = Object.keys(duplicate).find((column) => columns.endsWith(column));
      if (field !== undefined) refuse('DUPLICATE', duplicate[field], field);
    }
    if (error.code === '23503' && inUse !== undefined) refuse('IN_USE', inUse);
    if (error.code === '23503') refuse('INVALID_REQUEST', `${columns} refers to something that is not there.`, columns);
    if (error.code === '23514') refuse('INVALID_REQUEST', check[columns], columns);
    throw error;
  };
}

/**
 * Returns the columns in a constraint's name. PostgreSQL calls a constraint `<table>_<columns>_<kind>`, and the panel's
 * migrations do the same.
 */
function constrainedColumns({ constraint = '', table = '' }: pg.DatabaseError): string {
  return constraint.replace(`${table}_`, '').replace(/_(key|fkey|check)$/, '');
}

/**
 * Writes rows of the audit log for changes that are not in the database, for example a new image. The change runs inside
 * the transaction that writes the row.
 */
export function createAuditTrail(panel: DatabasePool): AuditTrail {
  return {
    around: (act, work) =>
      withPatientAuditRow(
        panel,
        async (_change, audit) => {
          await audit(act);
          await work();
        },
        (db) => isNewestAct(db, act),
      ),
  };
}

/**
 * An act names the state that it starts from. So if the newest recorded act is due again, its effect is gone: the file was
 * restored after an unknown commit, or has not reached the new main.
 */
async function isNewestAct(db: DatabasePool['db'], { entity, entityId, changes }: AuditedAct): Promise<boolean> {
  const { rows } = await sql<{ same: boolean }>`SELECT changes = ${JSON.stringify(changes)}::jsonb AS same
    FROM audit_log WHERE entity = ${entity} AND entity_id = ${String(entityId)} ORDER BY id DESC LIMIT 1`.execute(db);
  return rows[0]?.same === true;
}
