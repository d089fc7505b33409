/** A provider's pair after a split brain, in which staff have worked on both servers. */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { makePair, panelOf, type Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { loseWrites, waitForList } from '../../../tests/support/lost-writes.ts';
import { openSessions } from '../../../tests/support/provider-data.ts';
import { WITH_PROBE } from '../event-loop/take-gap.ts';

export const SUBSCRIBERS = 60_000;
export const LIMIT_MS = 900_000;
const RESELLERS = 20;
const CLIENTS = 4;

/** Each subscriber has an invoice, and a closed session on each of two earlier days. */
const HISTORY_SQL = `
  INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
  VALUES ('Home 20', 20000, 5000, 2500, 1, 'month', '');
  INSERT INTO users (username, role, password_hash) SELECT 'shop' || n, 'reseller', '' FROM generate_series(1, ${String(RESELLERS)}) AS n;
  INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor, issued_at)
  SELECT id, username, 2500, now() - interval '20 days' FROM subscribers;
  INSERT INTO reseller_transactions (reseller_id, amount_minor, note, actor, at)
  SELECT id, 100 * n, '', 'admin', now() - n * interval '1 day' FROM users, generate_series(1, 300) AS n WHERE role = 'reseller';
  SET session_replication_role = replica;
  INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime, acctstoptime, received_at,
                       acctsessiontime, acctinputoctets, acctoutputoctets, callingstationid, framedipaddress)
  SELECT acctsessionid || '-' || days, md5(acctuniqueid || days), username, nasipaddress, began, ended, ended, ended,
         3600, 1e8, 1e9, callingstationid, framedipaddress
    FROM generate_series(1, 2) AS days, radacct,
         LATERAL (SELECT acctstarttime - days * interval '20 hours' AS began) AS start, LATERAL (SELECT began + interval '1 hour' AS ended) AS stop
   ORDER BY began`;

export interface Split extends AsyncDisposable {
  readonly old: TestServer;
  readonly main: TestServer;
  /** Main's. */
  readonly panel: PanelClient;
  readonly list: LostRowList;
}

type Work = (panel: PanelClient, server: TestServer) => Promise<unknown>;

export async function makeSplit(onOld: Work, onMain: Work): Promise<Split> {
  const pair = await makePair({ timers: 'long', environment: WITH_PROBE, beforeJoin: fill });
  try {
    return { ...(await split(pair, onOld, onMain)), [Symbol.asyncDispose]: () => pair.testbed.dispose() };
  } catch (error) {
    await pair.testbed.dispose();
    throw error;
  }
}

async function fill(server: TestServer): Promise<void> {
  await openSessions(server, SUBSCRIBERS);
  for (const sql of [HISTORY_SQL, 'VACUUM ANALYZE']) await server.postgres.query(sql, [], { timeoutMs: LIMIT_MS });
}

async function split(pair: Pair, onOld: Work, onMain: Work): Promise<Omit<Split, typeof Symbol.asyncDispose>> {
  const { one: old, other: main } = pair;
  // The clone has just begun a WAL segment. On a running server, it would have a list of the open transactions by now.
  await old.postgres.query('CHECKPOINT');
  await loseWrites(pair, old, main, () => onOld(panelOf(pair, old), old));
  const panel = panelOf(pair, main);
  await onMain(panel, main);
  await old.start();
  return { old, main, panel, list: await waitForList(pair, main, 0, LIMIT_MS) };
}

/** So many rows are one round of `workAsStaff`. */
export const ROUND_ROWS = 10;

/**
 * In each round, staff sell three subscriptions, renew three, write three invoices (two for new subscribers) and take one payment. Each
 * request has an idempotency key. The two sides share no subscriber and no amount, so the repair asks no question.
 */
export async function workAsStaff(panel: PanelClient, server: TestServer, side: 'old' | 'main', rows: number) {
  const resellers = await server.postgres.query<{ id: number }>("SELECT id FROM users WHERE role = 'reseller'");
  const send = (method: 'post' | 'patch', path: string, body: object) =>
    panel.expectOk(panel[method]<{ id: number }>(path, body, { headers: { 'idempotency-key': crypto.randomUUID() } }));
  const expiry = { expires_at: '2040-01-01T00:00:00Z' };
  const offset = side === 'old' ? 0 : SUBSCRIBERS / 2;
  const doRound = async (round: number): Promise<void> => {
    const reseller = { reseller_id: resellers[round % RESELLERS]?.id };
    for (const place of [1, 2, 3]) {
      const number = 3 * round + place;
      const sale = { username: `${side}.${String(number)}`, password: `secret-${String(number)}`, service_id: 1 };
      const sold = await send('post', '/api/subscribers', { ...sale, ...reseller, ...expiry });
      const renewed = await send('patch', `/api/subscribers/${String(offset + number)}`, { row_version: 0, ...expiry });
      await send('post', '/api/invoices', { subscriber_id: (place === 1 ? renewed : sold).id, amount_minor: 2_500 });
    }
    await send('post', '/api/reseller-transactions', { ...reseller, amount_minor: offset + round + 1, note: '' });
  };
  const rounds = Array.from({ length: rows / ROUND_ROWS }).keys();
  await Promise.all(
    Array.from({ length: CLIENTS }, async () => {
      for (const round of rounds) await doRound(round);
    }),
  );
}
