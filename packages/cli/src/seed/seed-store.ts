/** Writes made-up rows, ten thousand with one statement. */
import type { CreateServiceBody } from '@proxpanel/contracts/panel/services';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { withPatientAuditRow } from '@proxpanel/adapters/postgres/panel-store/audit';
import { SEED_NOTE, seedNote } from './seed-rows.ts';

/** Time limit for one batch, and for the clean-up at the end: a busy machine may be slow. */
const LIMIT_MS = 600_000;

export interface SeedSurroundings {
  readonly services: readonly CreateServiceBody[];
  readonly resellers: readonly string[];
  /** argon2id in PHC form, for resellers that are new. */
  readonly passwordHash: string;
  readonly actor: string;
  /** What the audit row says. */
  readonly audit: { readonly seed: number; readonly subscribers: readonly [before: number, after: number] };
}

export interface SeedIds {
  readonly services: readonly number[];
  readonly resellers: readonly number[];
  readonly newResellers: boolean;
}

/** A row of `subscribers`, named as its columns. */
export interface StoredSeedRow {
  readonly username: string;
  /** Hexadecimal. */
  readonly password_sealed: string | null;
  readonly service_id: number | null;
  readonly reseller_id: number | null;
  readonly expires_at: Date | null;
  readonly is_active: boolean;
  readonly open_sessions: number;
  readonly note: string;
}

/** Writes rows as the panel's own role. The tables' owner runs VACUUM and ANALYZE. Faults: READ_ONLY, DATABASE_DOWN. */
export function createSeedStore({ panel, cluster }: Pick<Connections, 'panel' | 'cluster'>) {
  const limit = { timeoutMs: LIMIT_MS };
  return {
    /** Returns true when the panel has a subscriber that was not made up. */
    async hasRealOnes(): Promise<boolean> {
      const found = await panel.query(
        'SELECT 1 FROM subscribers WHERE NOT starts_with(note, $1) LIMIT 1',
        [SEED_NOTE],
        limit,
      );
      return found.length > 0;
    },
    /**
     * Returns how many of one seed's rows exist, by batch: the key is the row's number divided by `batchRows`, rounded down.
     */
    async countMade(seed: number, batchRows: number): Promise<ReadonlyMap<number, number>> {
      const rows = await panel.query<{ batch: number; count: number }>(
        `SELECT substr(note, length($1) + 1)::integer / $2::integer AS batch, count(*)::integer AS count
           FROM subscribers WHERE starts_with(note, $1) AND substr(note, length($1) + 1) ~ '^[0-9]{1,9}$' GROUP BY 1`,
        [seedNote(seed), batchRows],
        limit,
      );
      return new Map(rows.map(({ batch, count }) => [batch, count]));
    },
    /**
     * Adds the services and resellers whose names are missing, and one audit row, in one transaction. Returns all ids in the
     * given order.
     */
    prepare: (surroundings: SeedSurroundings) => prepare(panel, surroundings),
    /** Adds the rows whose name is free, in one transaction. Resolves with the number of added rows. */
    async add(rows: Iterable<StoredSeedRow>): Promise<number> {
      const added = await panel.query(
        `INSERT INTO subscribers
           (username, password_sealed, service_id, reseller_id, expires_at, is_active, open_sessions, note)
         SELECT username, decode(password_sealed, 'hex'), service_id, reseller_id, expires_at, is_active, open_sessions, note
           FROM json_to_recordset($1) AS made (username text, password_sealed text, service_id integer, reseller_id integer,
             expires_at timestamptz, is_active boolean, open_sessions integer, note text)
         ON CONFLICT (username) DO NOTHING RETURNING 1`,
        [JSON.stringify([...rows])],
        limit,
      );
      return added.length;
    },
    /** Updates the planner's statistics and the indexes. */
    async settle(): Promise<void> {
      await cluster.query('VACUUM (ANALYZE) subscribers', [], limit);
      await cluster.query('ANALYZE services, users', [], limit);
    },
  };
}

function prepare(panel: DatabasePool, { services, resellers, passwordHash, actor, audit: said }: SeedSurroundings) {
  const names = services.map(({ name }) => name);
  return withPatientAuditRow(panel, async (change, audit): Promise<SeedIds> => {
    await change
      .insertInto('services')
      .values([...services])
      .onConflict((conflict) => conflict.column('name').doNothing())
      .execute();
    const users = resellers.map((username) => ({
      username,
      role: 'reseller' as const,
      password_hash: passwordHash,
      display_name: username,
    }));
    const added = await change
      .insertInto('users')
      .values(users)
      .onConflict((conflict) => conflict.column('username').doNothing())
      .returning('id')
      .execute();
    await audit({ actor, action: 'seed', entity: 'subscriber', entityId: `seed ${String(said.seed)}`, changes: said });
    const serviceRows = await change.selectFrom('services').select(['id', 'name']).where('name', 'in', names).execute();
    const userRows = await change
      .selectFrom('users')
      .select(['id', 'username'])
      .where('username', 'in', resellers)
      .where('role', '=', 'reseller')
      .execute();
    const serviceIds = new Map(serviceRows.map(({ id, name }) => [name, id]));
    const userIds = new Map(userRows.map(({ id, username }) => [username, id]));
    return {
      services: names.flatMap((name) => serviceIds.get(name) ?? []),
      resellers: resellers.flatMap((username) => userIds.get(username) ?? []),
      newResellers: added.length > 0,
    };
  });
}
