/** A provider's two servers at the default timers: an old database, many sessions, FreeRADIUS, TLS and forwarding. */
import { Random } from '@proxpanel/testbed/ha/random';
import { makePair, panelOf } from '@proxpanel/testbed/pair';
import { startRadius } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { linesOf } from '../support/lost-writes.ts';
import { ageDatabase, openSessions } from '../support/provider-data.ts';
import { FIRST_EXPIRY, plainCustomer, type Book, type Ledger } from './ledger.ts';
import { Staff, type Desk } from './staff.ts';
import { SECRET, Tower } from './tower.ts';

export const SESSIONS = 15_000;
export const QUOTA_BYTES = 10_000_000_000;
export const PATIENT = { deadlineMs: 600_000, intervalMs: 500 } as const;

export type Provider = Awaited<ReturnType<typeof makeProvider>>;

async function fill(server: TestServer): Promise<void> {
  await openSessions(server, SESSIONS);
  await server.postgres.query(
    `
    INSERT INTO users (username, role, password_hash) VALUES ('north', 'reseller', ''), ('south', 'reseller', '');
    INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool, monthly_quota_bytes,
                          slow_download_kbps, slow_upload_kbps)
    VALUES ('Home', 20000, 5000, 0, 720, 'hour', '', ${String(QUOTA_BYTES)}, 512, 256);
    UPDATE subscribers SET service_id = 1, expires_at = '${FIRST_EXPIRY}'; ANALYZE`,
    [],
    { timeoutMs: PATIENT.deadlineMs },
  );
  await ageDatabase(server);
  await server.bff.restart();
}

export async function makeProvider(seed: number, isSync: boolean) {
  await using parts = new AsyncDisposableStack();
  const pair = parts.use(
    await makePair({
      ...{ mode: 'hosts', timers: 'product', control: true, arbiter: isSync, beforeJoin: fill },
      names: { main: 'one', secondary: 'other' },
      environment: { AUTO_FAILOVER: 'true' },
    }),
  );
  const { one, other, onePanel: panel } = pair;
  const addresses = await pair.testbed.network.addOwnAddresses(4);
  await panel.expectOk(
    panel.patch('/api/cluster/settings', { forward_writes: true, durability: isSync ? 'sync' : 'async' }),
  );
  for (const address of addresses)
    await panel.expectOk(
      panel.post('/api/nas', { name: `tower at ${address}`, address, secret: SECRET, coa_enabled: true }),
    );
  const [first, second] = [await startRadius(one), await startRadius(other)];

  const random = new Random(seed);
  const online = Array.from({ length: 10 }, (_, index) => `user${String(SESSIONS - index)}`);
  const book: Book = new Map(online.map((username) => [username, plainCustomer(username)]));
  const ledger: Ledger = {
    book,
    payments: new Map(),
    invoices: new Map(),
    downloads: new Map(),
    logins: new Map(),
    accounts: new Map(),
  };
  const resellers = await one.postgres.query<{ id: number; username: string }>(
    "SELECT id, username FROM users WHERE role = 'reseller' ORDER BY id",
  );
  const tower = parts.use(new Tower(ledger, [first, second], addresses));
  await tower.listen();
  const owned = parts.move();
  return {
    ...{ pair, isSync, random, ledger, tower },
    staff: new Staff(ledger, random, resellers),
    radiusOf: (server: TestServer) => (server === one ? first : second),
    deskAt: (server: TestServer, main: TestServer, own = ledger.book): Desk => ({
      panel: panelOf(pair, server),
      main: main.name,
      book: own,
    }),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

export async function waitForReplay(main: TestServer, secondary: TestServer): Promise<void> {
  const [end] = await linesOf(main, 'SELECT pg_current_wal_lsn()');
  await waitFor(() => linesOf(secondary, `SELECT pg_last_wal_replay_lsn() >= '${String(end)}'`), {
    describe: 'the replay',
    until: ([hasAll]) => hasAll === 'true',
    ...PATIENT,
  });
}
