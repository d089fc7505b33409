/** A provider's two servers at the default timers: an old database, many sessions, FreeRADIUS, TLS and forwarding. */
import { DEFAULT_COA_PORT } from '@proxpanel/contracts/radius/coa';
import { Random } from '@proxpanel/testbed/ha/random';
import { makePair, panelOf } from '@proxpanel/testbed/pair';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import { entryOf, StrictRouter, type Session } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { ageDatabase, openSessions } from '../support/provider-data.ts';
import { isSpoolEmpty } from '../support/radius.ts';
import type { Book, Ledger } from './ledger.ts';
import { FIRST_EXPIRY, Staff, type Desk } from './staff.ts';

export const SESSIONS = 15_000;
export const QUOTA_BYTES = 10_000_000_000;
export const PATIENT = { deadlineMs: 600_000, intervalMs: 500 } as const;
const SECRET = 'secret-of-the-router';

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
      ...{ mode: 'hosts', timers: 'product', tls: true, control: true, arbiter: isSync, beforeJoin: fill },
      names: { main: 'one', secondary: 'other' },
      environment: { AUTO_FAILOVER: 'true' },
    }),
  );
  const { one, other, onePanel: panel } = pair;
  const address = pair.testbed.network.gatewayAddress;
  await panel.expectOk(
    panel.patch('/api/cluster/settings', { forward_writes: true, durability: isSync ? 'sync' : 'async' }),
  );
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address, secret: SECRET, coa_enabled: true }));
  const [first, second] = [await startRadius(one), await startRadius(other)];
  const routerFor = (...servers: RadiusServer[]) =>
    parts.use(new StrictRouter({ entries: servers.map(entryOf), secret: SECRET, address }));
  const routers = [routerFor(first, second), routerFor(second, first)] as const;
  await routers[0].acceptCoa(DEFAULT_COA_PORT);

  const random = new Random(seed);
  const online = Array.from({ length: 10 }, (_, index) => `user${String(SESSIONS - index)}`);
  const book: Book = new Map(online.map((username) => [username, { username, note: '', expires_at: FIRST_EXPIRY }]));
  const ledger: Ledger = { book, payments: new Map(), invoices: new Map(), downloads: new Map() };
  const resellers = await one.postgres.query<{ id: number; username: string }>(
    "SELECT id, username FROM users WHERE role = 'reseller' ORDER BY id",
  );
  const routerOf = (server: TestServer) => routers[server === one ? 0 : 1];

  /** Signs in at the router that asks this server first. */
  const connect = async (server: TestServer, username: string, more = {}): Promise<Session> => {
    const { session } = await routerOf(server).signIn(username, 'a-password', more);
    if (session === null || !(await routerOf(server).start(session))) throw new Error(`${username} is not online.`);
    return session;
  };
  const owned = parts.move();
  return {
    ...{ pair, isSync, random, ledger, connect },
    staff: new Staff(ledger, random, resellers),
    radiusOf: (server: TestServer) => (server === one ? first : second),
    deskAt: (server: TestServer, main: TestServer, own = ledger.book): Desk => ({
      panel: panelOf(pair, server),
      main: main.name,
      book: own,
    }),
    /** One whole session. Returns when it is in a database. */
    async surf(server: TestServer, username: string, bytes: number): Promise<void> {
      const session = await connect(server, username);
      session.downloadBytes = bytes;
      if (!(await routerOf(server).stop(session))) throw new Error(`Nobody took the Stop of ${username}.`);
      ledger.downloads.set(username, (ledger.downloads.get(username) ?? 0) + bytes);
      await waitFor(() => isSpoolEmpty(server === one ? first : second), {
        describe: 'the spool to drain',
        ...PATIENT,
      });
    },
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}
