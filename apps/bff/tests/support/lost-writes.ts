/** Lets writes miss a failover, and fetches their list. */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { panelOf, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { subscribersOf } from './panel-status.ts';
import { promoteWhenLost } from './promotions.ts';

/** A record of the session `id`, which began at noon. */
export const record = (
  id: string,
  user: string,
  seconds: number,
  bytes: number,
  cause: string | null = null,
): string => `
  INSERT INTO radacct AS known (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime, acctsessiontime,
                                acctoutputoctets, acctstoptime, acctterminatecause)
  SELECT '${id}', '${id}', '${user}', '10.0.0.1', noon, at, ${String(seconds)}, ${String(bytes)},
         ${cause === null ? 'NULL, NULL' : `at, '${cause}'`}
    FROM (SELECT '2026-01-01 12:00Z'::timestamptz AS noon) AS began, LATERAL (SELECT noon + interval '${String(seconds)} s' AS at) AS heard
  ON CONFLICT (acctuniqueid) DO UPDATE SET acctupdatetime = excluded.acctupdatetime, acctsessiontime = excluded.acctsessiontime,
    acctoutputoctets = excluded.acctoutputoctets, acctstoptime = excluded.acctstoptime, acctterminatecause = excluded.acctterminatecause;`;

export const linesOf = async (server: TestServer, sql: string): Promise<string[]> =>
  (await server.postgres.query<Record<string, unknown>>(sql)).map((row) => Object.values(row).map(String).join(' '));

/** Makes `next` main without what `write` has done on `old`. `old` stays off. */
export async function loseWrites(
  pair: Pair,
  old: TestServer,
  next: TestServer,
  write: () => Promise<unknown>,
): Promise<void> {
  await old.postgres.query(`INSERT INTO subscribers (username) VALUES ('last of ${old.name}')`);
  await waitFor(() => subscribersOf(next), {
    describe: 'the rows',
    until: (names) => names.includes(`last of ${old.name}`),
  });
  await next.postgres.stop();
  await write();
  await old.kill();
  await next.start();
  await promoteWhenLost(panelOf(pair, next));
}

/** Starts the old main, and returns its list as main has it. */
export async function listAfterReturn(pair: Pair, old: TestServer, main: TestServer): Promise<LostRowList> {
  const before = await listsOf(pair, main);
  await old.start();
  return waitForList(pair, main, before.length);
}

/** @param known how many lists main had before. */
export async function waitForList(
  pair: Pair,
  main: TestServer,
  known: number,
  deadlineMs = 60_000,
): Promise<LostRowList> {
  const [list] = await waitFor(() => listsOf(pair, main), {
    describe: 'the list',
    deadlineMs,
    until: ({ length }) => length > known,
  });
  if (list === undefined) throw new Error('There is no list.');
  return list;
}

async function listsOf(pair: Pair, server: TestServer): Promise<LostRowList[]> {
  const panel = panelOf(pair, server);
  return (await panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'))).lists;
}
