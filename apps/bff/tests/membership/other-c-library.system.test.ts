/**
 * Tests a secondary whose C library really sorts text otherwise (docs/joining.md#how-text-is-sorted).
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { restartWithCLibrary, VERSIONED_LOCALE } from '@proxpanel/testbed/other-c-library';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { expectRefusal, waitForStatus } from '../support/panel-status.ts';
import { askToPromote } from '../support/promotions.ts';

let pair: Pair;
let panel: PanelClient;

/** In `shop`, the index has the order of its database. In `proxpanel`, it names a collation. Each needs its own remedy. */
const databases = { shop: 'default', proxpanel: 'of-the-shop' };

beforeAll(async () => {
  pair = await makePair({ environment: { AUTO_FAILOVER: 'true' } });
  panel = panelOf(pair, pair.other);
  const hold = { until: new Date(Date.now() + 900_000).toISOString(), reason: 'The admin looks first.' };
  await panel.expectOk(panel.post('/api/cluster/hold', hold));
  await restartWithCLibrary(pair.other, 'other');
  await restartWithCLibrary(pair.one, 'own');
  const {
    main: { postgres },
  } = await waitUntilSettled(pair);
  await postgres.query(`CREATE DATABASE shop TEMPLATE template0 LOCALE '${VERSIONED_LOCALE}'`);
  await postgres.query(`CREATE COLLATION "of-the-shop" (locale = '${VERSIONED_LOCALE}')`);
  for (const [database, collation] of Object.entries(databases)) {
    const sql = `CREATE TABLE codes (code text COLLATE "${collation}" UNIQUE);
                 INSERT INTO codes VALUES ('a-z'), ('aa'), ('ab'), ('ac'), ('ad')`;
    await postgres.query(sql, [], { database });
  }
}, 240_000);

afterAll(() => pair.testbed.dispose());

const warningOf = ({ promote }: ClusterStatus) => promote.warnings.find(({ code }) => code === 'text_order_differs');
const noticeOf = ({ notices }: ClusterStatus) => notices.find(({ code }) => code === 'text_order');
const inShop = (sql: string) => pair.other.postgres.query(sql, [], { database: 'shop' });
const insertAgain = () => inShop(`INSERT INTO codes VALUES ('a-z')`);

function findByIndexes(): Promise<object[][]> {
  const sql = `SET enable_seqscan = off; SELECT code FROM codes WHERE code = 'a-z'`;
  return Promise.all(Object.keys(databases).map((database) => pair.other.postgres.query(sql, [], { database })));
}

test('both pages warn before a planned change', async () => {
  for (const server of [pair.one, pair.other]) {
    const status = await waitForStatus(
      panelOf(pair, server),
      `the warning on ${server.name}`,
      (now) => now.promote.mode === 'switchover' && warningOf(now)?.sentence.includes('with glibc 9.99') === true,
    );
    expect([status.promote.confirm_name, noticeOf(status)]).toEqual(['DC2 Standby', undefined]);
  }
});

test('an emergency promotion warns too, also if the panel has never heard main since its start', async () => {
  await waitFor(findByIndexes, { describe: 'the tables on the secondary' });
  await waitForStatus(panel, 'the secondary to be ready', ({ promote }) => promote.allowed);
  await pair.one.kill();
  await pair.other.bff.restart();
  await waitForStatus(panel, 'the warning', (now) => now.promote.allowed && warningOf(now) !== undefined);
  const refusal = await askToPromote(panel);
  expectRefusal(refusal, 'CONFIRMATION_NEEDED');
  expect(JSON.stringify(refusal.body)).toMatch(/indexes of proxpanel.* shop: /);
});

test('the server takes over by itself, its indexes lie, and the page shows a remedy that works', async () => {
  await panel.expectOk(panel.delete('/api/cluster/hold'));
  const first = await waitForStatus(panel, 'the failover', ({ writes }) => writes.allowed, 90_000);
  expect(noticeOf(first)).toMatchObject({ severity: 'critical', command: expect.stringContaining('REINDEX') });
  expect(await findByIndexes()).toEqual([[], []]);
  await insertAgain();

  const remedy = () => pair.other.run(['sh', '-c', noticeOf(first)?.command ?? 'false']);
  // The remedy names the text that is there twice, and does not call the indexes good.
  expect(await remedy()).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('=(a-z) is duplicated') });
  const versions = `SELECT datcollversion = '9.99' AS is_new FROM pg_database WHERE datname = 'shop'`;
  expect(await pair.other.postgres.query(versions)).toEqual([{ is_new: false }]);

  await inShop('DELETE FROM codes WHERE ctid = (SELECT max(ctid) FROM codes)');
  expect(await remedy()).toMatchObject({ exitCode: 0 });
  expect(await findByIndexes()).toEqual([[{ code: 'a-z' }], [{ code: 'a-z' }]]);
  await expect(insertAgain()).rejects.toThrow(/duplicate key/);
  await waitForStatus(panel, 'the notice to go', (now) => noticeOf(now) === undefined);
}, 180_000);
