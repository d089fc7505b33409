/**
 * The list of an old main's rows after a long split, with 15 000 sessions (docs/measured.md#the-list-after-a-split). Baselines: pg_waldump
 * alone on the same WAL, and the same panel at rest. The arguments are the hours of accounting on the old main.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { report, say } from '@proxpanel/testbed/bench-report';
import { makePair, panelOf, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { loseWrites, waitForList } from '../../tests/support/lost-writes.ts';
import { readNodeFile } from '../../tests/support/panel-status.ts';
import { openSessions, storeInterims } from '../../tests/support/provider-data.ts';
import { MAX_GAP_MS, takeGap, WITH_PROBE } from './event-loop/take-gap.ts';

const SESSIONS = 15_000;
const INTERIMS_PER_HOUR = 12;
const GOAL_S = 10;
const LIMIT_MS = 900_000;
const IDLE_MS = 3_000;
const BUSINESS = `
  UPDATE subscribers SET expires_at = '2040-01-01Z' WHERE id <= 10;
  INSERT INTO reseller_transactions (reseller_id, amount_minor, note, actor) SELECT 1, n, '', 'admin' FROM generate_series(1, 10) AS n`;

for (const hours of process.argv.length > 2 ? process.argv.slice(2).map(Number) : [1, 10]) await measure(hours);

async function measure(hours: number): Promise<void> {
  await using pair = await makePair({
    timers: 'long',
    environment: WITH_PROBE,
    beforeJoin: (one) => openSessions(one, SESSIONS),
  });
  const { one: old, other: main } = pair;
  // The clone has just begun a WAL segment. On a running server, it would have a list of the open transactions by now.
  await old.postgres.query('CHECKPOINT');
  say(`storing ${String(hours)} h of accounting on the old main, and 1 h on the new one`);
  await loseWrites(pair, old, main, async () => {
    await storeInterims(old, hours * INTERIMS_PER_HOUR);
    await old.postgres.query(`${BUSINESS}; CHECKPOINT`);
  });
  await storeInterims(main, INTERIMS_PER_HOUR);
  // The start of a panel holds its event loop longer than any list. So it starts while main's panel is off, and cannot diverge yet.
  await main.bff.stop();
  await old.start();
  await takeGap(old);
  await delay(IDLE_MS);
  const idle = { gap: await takeGap(old), megabytes: memoryOf(old, 'VmRSS') };
  await main.bff.start();
  const preview = await waitForPreview(pair);
  const list = await waitForList(pair, main, 0, LIMIT_MS);
  const secondsUntil = ({ made_at: at }: LostRowList): number =>
    (Date.parse(at) - Date.parse(readNodeFile(old).membership?.divergence?.at ?? '')) / 1_000;
  const [gap, peak] = [await takeGap(old), memoryOf(old, 'VmHWM')];
  const counts = list.tables.map(({ name, created, changed }) => `${name} ${String(created + changed)}`).join(', ');
  if (list.gaps.length > 0 || counts !== 'radacct 15000, reseller_transactions 10, subscribers 10')
    throw new Error(`The list is wrong: ${counts} ${JSON.stringify(list.gaps)}`);
  const what = `${String(hours)} h, ${((list.bytes ?? 0) / 1e6).toFixed(0)} MB of WAL`;
  const dump = { what: 'pg_waldump alone', samples: [await timeDump(old, list)] };
  const inTime = { unit: 's', goal: `within ${String(GOAL_S)} s`, isMet: ({ max }: { max: number }) => max <= GOAL_S };
  report({ what: `${what}: business rows shown`, samples: [secondsUntil(preview)], baseline: dump, ...inTime });
  const noGoal = { goal: 'none', isMet: () => true };
  report({ what: `${what}: whole list`, unit: 's', samples: [secondsUntil(list)], baseline: dump, ...noGoal });
  const atRest = (sample: number) => ({ what: 'at rest', samples: [sample] });
  report({ what: `${what}: peak memory`, unit: 'MB', samples: [peak], baseline: atRest(idle.megabytes), ...noGoal });
  report({
    what: `${what}: longest gap of the event loop`,
    unit: 'ms',
    samples: [gap.wallMs],
    baseline: atRest(idle.gap.wallMs),
    goal: `under ${String(MAX_GAP_MS)} ms`,
    isMet: ({ max }) => max < MAX_GAP_MS,
  });
  report({ what: `${what}: Add all`, unit: 's', samples: [await timeAddAll(pair, list)], ...noGoal });
}

async function waitForPreview({ onePanel: panel }: Pair): Promise<LostRowList> {
  const { parting } = await waitFor(
    () => panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows')),
    {
      describe: 'the preview',
      deadlineMs: LIMIT_MS,
      until: (reply) => reply.parting?.preview !== undefined || reply.lists.length > 0,
    },
  );
  const counts = parting?.preview?.tables.map(({ created, changed }) => created + changed).join();
  if (parting?.preview === undefined || counts !== '10,10')
    throw new Error(`The preview is wrong: ${JSON.stringify(parting)}`);
  return parting.preview;
}

function memoryOf({ bff }: TestServer, field: 'VmRSS' | 'VmHWM'): number {
  const status = readFileSync(`/proc/${String(bff.pid)}/status`, 'utf8');
  return Number(new RegExp(`^${field}:\\s+(\\d+)`, 'm').exec(status)?.[1]) / 1_024;
}

async function timeDump({ postgres }: TestServer, { fork_lsn: from, last_lsn: to }: LostRowList): Promise<number> {
  const command = `${postgres.binDirectory}/pg_waldump --path=pg_wal --start=${from} --end=${to} > /dev/null`;
  const startedMs = performance.now();
  await postgres.query(`COPY (SELECT WHERE false) TO PROGRAM '${command}'`, [], { timeoutMs: LIMIT_MS });
  return (performance.now() - startedMs) / 1_000;
}

async function timeAddAll(pair: Pair, { id }: LostRowList): Promise<number> {
  const panel = await panelOf(pair, pair.other).signIn();
  const startedMs = performance.now();
  for (let after: number | null = 0; after !== null;) {
    const reply = panel.post<AddAllResult>(
      `/api/cluster/lost-rows/${id}/add-all`,
      { with_changes: true, after },
      { timeoutMs: 60_000 },
    );
    const result: AddAllResult = await panel.expectOk(reply);
    if (result.skipped_count > 0) throw new Error(`Rows were skipped: ${JSON.stringify(result.skipped[0])}`);
    after = result.next;
  }
  return (performance.now() - startedMs) / 1_000;
}
