/** A database for the tests of bulk actions and undo, with two services, two resellers and four subscribers. */
import pg from 'pg';
import { afterAll, beforeAll, beforeEach } from 'vitest';
import type { User } from '@proxpanel/contracts/accounts/auth';
import type { BulkActionBody, BulkActionReply } from '@proxpanel/contracts/panel/bulk-actions';
import type { MassChange, UndoReply } from '@proxpanel/contracts/panel/undo';
import { runBulkAction } from '@proxpanel/panel/mass-changes/bulk-action';
import { undoChange, type UndoDeps, type UndoJob } from '@proxpanel/panel/mass-changes/undo-change';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { createMassChangeStore } from '../panel-store/mass-changes/store.ts';
import { startPanelDatabase, type PanelDatabase } from './panel-database.ts';

export const seal = createColumnSeal('ab'.repeat(32));
export const ADMIN = { username: 'admin', role: 'admin' } as User;
export const SHOP = { username: 'shop', role: 'reseller' } as User;
export const ALL = [1, 2, 3, 4];

/** Returns SQL for a sealed password. */
export const sealed = (password: string): string => `'\\x${seal.seal(password).toString('hex')}'`;

const FILL = `
  TRUNCATE subscribers, services, radacct, cluster_coa_changes, cluster_former_names, idempotency_keys RESTART IDENTITY CASCADE;
  UPDATE radius_settings SET time_zone = 'Europe/Berlin', router_logins = '{}';
  INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
  VALUES ('Home', 1, 1, 0, 1, 'month', ''), ('Office', 2, 2, 0, 12, 'hour', '');
  INSERT INTO subscribers (username, password_sealed, service_id, reseller_id, expires_at, fixed_ip)
  VALUES ('anna', ${sealed('of-anna')}, 1, 1, '2090-03-25T11:00Z', '10.0.0.1'), ('omar', ${sealed('of-omar')}, 1, 2, '2020-01-01T00:00Z', NULL),
         ('lina', NULL, 2, 1, NULL, NULL), ('sami', NULL, NULL, NULL, '2090-01-01T00:00Z', NULL);
  TRUNCATE cluster_journal, audit_log`;

export interface MassChangeTests {
  readonly database: () => PanelDatabase;
  readonly deps: () => UndoDeps;
  readonly sql: (text: string) => Promise<Record<string, unknown>[]>;
  /** Returns a column of all subscribers, by id. Times are in ISO 8601. */
  readonly column: (name: string) => Promise<unknown[]>;
  readonly bulk: (body: BulkActionBody, user?: User) => Promise<BulkActionReply>;
  readonly list: () => Promise<MassChange[]>;
  readonly newest: () => Promise<string>;
  readonly undo: (id: string, job?: Partial<UndoJob>) => Promise<UndoReply>;
  /** Runs `work` while another transaction has made this change, which commits when `work` waits for it. */
  readonly racing: <Result>(change: string, work: () => Promise<Result>) => Promise<Result>;
}

export function useMassChanges(): MassChangeTests {
  let database: PanelDatabase;
  const sql: MassChangeTests['sql'] = (text) => database.server.query(text);
  const deps = (): UndoDeps => ({
    massChanges: createMassChangeStore(database),
    seal,
    awaitCopy: () => Promise.resolve(true),
  });
  const list = async (): Promise<MassChange[]> => (await deps().massChanges.list({ limit: 50 })).rows;
  beforeAll(async () => {
    database = await startPanelDatabase();
    await sql(
      "INSERT INTO users (username, role, password_hash) VALUES ('shop', 'reseller', ''), ('kiosk', 'reseller', '')",
    );
  });
  afterAll(() => database[Symbol.asyncDispose]());
  beforeEach(() => sql(FILL));
  return {
    database: () => database,
    deps,
    sql,
    list,
    newest: async () => (await list())[0]?.id ?? 'none',
    async column(name) {
      const rows = await database.panel.query<{ value: unknown }>(
        `SELECT ${name} AS value FROM subscribers ORDER BY id`,
      );
      return rows.map(({ value }) => value);
    },
    bulk: (body, user = ADMIN) => runBulkAction(deps(), user, body, () => undefined),
    undo: (id, job) =>
      undoChange(deps(), { id, actor: 'admin', add_renewals: true, onProgress: () => undefined, ...job }),
    async racing(change, work) {
      const other = new pg.Client({ connectionString: database.server.url() });
      await other.connect();
      await other.query(`BEGIN; ${change}`);
      const commit = async (): Promise<void> => {
        await waitFor(() => sql('SELECT FROM pg_locks WHERE NOT granted'), {
          describe: 'a wait for the row',
          until: (locks) => locks.length > 0,
        });
        await other.query('COMMIT');
      };
      const [result] = await Promise.all([work(), commit()]).finally(() => other.end());
      return result;
    },
  };
}
