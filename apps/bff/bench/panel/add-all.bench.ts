/**
 * "Add all" at 60 000 subscribers (docs/measured.md#adding-rows). Baseline: `psql` runs the list's SQL file on copies of main's database.
 * The arguments are the sizes of the lists, and `equal` for one answer about subscribers that both servers have imported.
 */
import { writeFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { MAX_ANSWERED_DUPLICATES } from '@proxpanel/contracts/cluster/row-decisions';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { medianOf, report, say } from '@proxpanel/testbed/bench-report';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { importByApi } from '../../tests/support/imports.ts';
import { linesOf } from '../../tests/support/lost-writes.ts';
import { LIMIT_MS, makeSplit, workAsStaff, type Split } from './add-all/make-split.ts';
import { MAX_GAP_MS, takeGap } from './event-loop/take-gap.ts';
import { importFileOf } from './import-file.ts';

const CASES = process.argv.length > 2 ? process.argv.slice(2) : ['3000', '30000', 'equal'];
const MAX_RATIO = 5;
/** Ten times the rows may take twelve times as long. */
const MAX_GROWTH = 1.2;
const EQUAL_ROWS = 3_000;
const BASELINE_RUNS = 3;
/** Main writes a tenth as much, so a tenth of the new subscribers and payments need another id. */
const MAINS_SHARE = 0.1;
const NO_GOAL = { goal: 'none', isMet: () => true };

/** Main has stored the traffic of every tenth new subscriber, without knowing the name. */
const sessionsSql = (rows: number): string => `
  INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime, acctsessiontime, acctoutputoctets)
  SELECT 'new' || n, 'new' || n, 'old.' || n, '10.0.0.1', now(), now(), 0, 1000 FROM generate_series(10, ${String(0.3 * rows)}, 10) AS n`;

/** What the old main's staff have written, without ids. */
const WRITTEN_SQL = `
  SELECT count(*), md5(string_agg(line, ',' ORDER BY line)) FROM (
    SELECT concat_ws(' ', username, password_sealed, service_id, reseller_id, expires_at) FROM subscribers
     WHERE username LIKE 'old.%' OR row_version > 0 AND id <= 30000
    UNION ALL SELECT concat_ws(' ', username, amount_minor, issued_at) FROM invoices JOIN subscribers ON subscribers.id = subscriber_id
     WHERE issued_at > now() - interval '1 day' AND (username LIKE 'old.%' OR subscriber_id <= 30000)
    UNION ALL SELECT concat_ws(' ', reseller_id, amount_minor, at) FROM reseller_transactions
     WHERE at > now() - interval '1 day' AND amount_minor <= 30000) AS written (line)`;

const TRACES_SQL = `
  SELECT (SELECT count(*) FROM added_rows) AS added, (SELECT count(*) FROM audit_log WHERE entity = 'lost_row') AS audited,
         (SELECT count(*) FROM cluster_journal WHERE origin IS NOT NULL) AS origins, (SELECT count(*) FROM idempotency_keys) AS keys,
         count(*) AS online, sum(download_bytes) AS bytes
    FROM subscribers JOIN fup_counters ON subscriber_id = id WHERE username LIKE 'old.%' AND open_sessions = 1`;

let smallest: { readonly rows: number; readonly seconds: number } | undefined;
for (const each of CASES) await (each === 'equal' ? measureEqualRows() : measure(Number(each)));

async function measure(rows: number): Promise<void> {
  say(`writing ${String(rows)} rows on the old main`);
  await using split = await makeSplit(
    (panel, old) => workAsStaff(panel, old, 'old', rows),
    async (panel, main) => {
      await workAsStaff(panel, main, 'main', rows * MAINS_SHARE);
      await main.postgres.query(sessionsSql(rows));
    },
  );
  const { old, main } = split;
  const what = `${String(rows)} rows`;
  const baseline = await timeSqlFile(split);
  await takeGap(main);
  const preview = await timed(() => addAll(split, true));
  const { seconds, result: replies } = await timed(() => addAll(split, false));
  const gap = await takeGap(main);
  requireEqual('the skipped rows', skippedIn([...preview.result, ...replies]), []);
  requireEqual('the rows', await linesOf(main, WRITTEN_SQL), await linesOf(old, WRITTEN_SQL));
  const online = 0.03 * rows;
  const traces = [rows, rows, rows, rows + rows * MAINS_SHARE, online, 1_000 * online].join(' ');
  requireEqual('the records, keys and sessions', await linesOf(main, TRACES_SQL), [traces]);
  say(`${String(replies.reduce((sum, { renumbered }) => sum + renumbered, 0))} rows got a new id`);
  const inTime = {
    goal: `at most ${String(MAX_RATIO)} × the baseline`,
    isMet: () => seconds <= MAX_RATIO * medianOf(baseline.samples),
  };
  report({ what: `${what}: Add all`, unit: 's', samples: [seconds], baseline, ...(smallest ? NO_GOAL : inTime) });
  if (smallest !== undefined) {
    const limit = (MAX_GROWTH * rows) / smallest.rows;
    report({
      ...{ what: `${what}: growth of Add all`, unit: 's', samples: [seconds] },
      baseline: { what: `${String(smallest.rows)} rows`, samples: [smallest.seconds] },
      goal: `at most ${limit.toFixed(0)} × as long`,
      isMet: ({ ratio }) => ratio <= limit,
    });
  }
  smallest ??= { rows, seconds };
  const isWhole = preview.result.every(({ next }) => next === null);
  report({
    what: `${what}: preview${isWhole ? '' : ', cut short'}`,
    unit: 's',
    samples: [preview.seconds],
    ...NO_GOAL,
  });
  report({
    ...{ what: `${what}: longest gap of the event loop`, unit: 'ms', samples: [gap.wallMs] },
    goal: `under ${String(MAX_GAP_MS)} ms`,
    isMet: ({ max }) => max < MAX_GAP_MS,
  });
}

async function measureEqualRows(): Promise<void> {
  say(`importing ${String(EQUAL_ROWS)} subscribers on both servers`);
  const importFile = (panel: PanelClient) => importByApi(panel, importFileOf(EQUAL_ROWS));
  await using split = await makeSplit(importFile, importFile);
  const found = await timed(() => addAll(split, false));
  const pairs = found.result
    .flatMap(({ duplicates = [] }) => duplicates)
    .map(({ number, main_id: id }) => ({ number, main_id: id }));
  requireEqual('the equal rows', pairs.length, EQUAL_ROWS);
  const { seconds } = await timed(async () => {
    for (let start = 0; start < pairs.length; start += MAX_ANSWERED_DUPLICATES) {
      const rows = pairs.slice(start, start + MAX_ANSWERED_DUPLICATES);
      await post(split, 'duplicates', { if_duplicate: 'already_there', rows });
    }
  });
  const settled = await linesOf(split.main, 'SELECT count(*) FROM added_rows WHERE was_there');
  requireEqual('the settled rows', settled, [String(EQUAL_ROWS)]);
  const what = `${String(EQUAL_ROWS)} equal subscribers`;
  report({ what: `${what}: Add all finds them`, unit: 's', samples: [found.seconds], ...NO_GOAL });
  report({ what: `${what}: one answer`, unit: 's', samples: [seconds], ...NO_GOAL });
}

/** Calls as the page does, which asks only once for a preview. */
async function addAll(split: Split, preview: boolean): Promise<AddAllResult[]> {
  const replies: AddAllResult[] = [];
  for (let after: number | null = 0; after !== null;) {
    const reply: AddAllResult = await post(split, 'add-all', {
      preview,
      with_changes: true,
      with_questions: true,
      after,
    });
    replies.push(reply);
    after = preview ? null : reply.next;
  }
  return replies;
}

function post({ panel, list }: Split, name: string, body: object): Promise<AddAllResult> {
  const path = `/api/cluster/lost-rows/${list.id}/${name}`;
  return panel.expectOk(panel.post<AddAllResult>(path, body, { timeoutMs: LIMIT_MS }));
}

/** A rollback would leave dead rows and moved sequences behind. The file skips the rows whose ids main has used, and their invoices. */
async function timeSqlFile({ main, panel, list }: Split): Promise<{ what: string; samples: number[] }> {
  const { postgres } = main;
  const path = `${postgres.socketDirectory}/rows.sql`;
  const download = panel.get<string>(`/api/cluster/lost-rows/${list.id}/rows.sql`, { timeoutMs: LIMIT_MS });
  await writeFile(path, await panel.expectOk(download), { mode: 0o644 });
  await postgres.query('VACUUM ANALYZE', [], { timeoutMs: LIMIT_MS });
  // PostgreSQL copies only a database without connections.
  await main.bff.stop();
  await copyDatabase(main, 'proxpanel', 'before');
  await main.bff.start();
  await waitForWrites(main);
  const countIn = async (database: string): Promise<number> =>
    Number((await postgres.query('SELECT count(*) FROM cluster_journal', [], { database }))[0]?.['count']);
  const samples: number[] = [];
  for (let run = 0; run < BASELINE_RUNS; run += 1) {
    await copyDatabase(main, 'before', `copy${String(run)}`);
    const words = ['-Xq', '-v', 'ON_ERROR_STOP=1', '-f', path, postgres.url(`copy${String(run)}`)];
    samples.push((await timed(() => postgres.runProgram('psql', words, LIMIT_MS))).seconds);
  }
  return { what: `psql, which wrote ${String((await countIn('copy0')) - (await countIn('before')))}`, samples };
}

async function copyDatabase({ postgres }: TestServer, from: string, to: string): Promise<void> {
  for (const sql of [
    `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '${from}'`,
    `CREATE DATABASE ${to} TEMPLATE ${from} STRATEGY file_copy`,
    // A copy lacks the settings of its original.
    `ALTER DATABASE ${to} SET random_page_cost = 1.1`,
  ])
    await postgres.query(sql, [], { database: 'postgres', timeoutMs: LIMIT_MS });
}

async function timed<Result>(work: () => Promise<Result>): Promise<{ result: Result; seconds: number }> {
  const startedMs = performance.now();
  const result = await work();
  return { result, seconds: (performance.now() - startedMs) / 1_000 };
}

function skippedIn(replies: readonly AddAllResult[]): AddAllResult['skipped'] {
  return replies.flatMap(({ skipped }) => skipped).slice(0, 3);
}

function requireEqual(what: string, found: unknown, wanted: unknown): void {
  if (!isDeepStrictEqual(found, wanted))
    throw new Error(`${what}: ${JSON.stringify(found)} instead of ${JSON.stringify(wanted)}`);
}
