/**
 * Uploads of subscribers to a main with a secondary and an arbiter. Baseline: COPY of the finished rows into the same table.
 * The arguments are the numbers of rows.
 */
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { report } from '@proxpanel/testbed/bench-report';
import { joinServers, waitForWrites } from '@proxpanel/testbed/join-servers';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { importByApi } from '../../tests/support/imports.ts';
import { readStatus } from '../../tests/support/panel-status.ts';
import { importFileOf } from './import-file.ts';

const SIZES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [60_000, 600_000];
const MIN_ROWS_PER_SECOND = 2_000;
const MAX_MORE_MB = 100;
const MIN_LEASE_MS = 3_000;
const SAMPLE_MS = 250;
const COLUMNS = 'subscribers (username, password_sealed, service_id, expires_at, fixed_ip, note)';

await using testbed = await createTestbed({ timers: 'product' });
const { environment } = await testbed.addArbiter();
const add = (name: string) => testbed.addServer(name, { environment, postgresFsync: true });
const [main, secondary] = await Promise.all([add('main'), add('secondary')]);
await joinServers(main, secondary);
await waitForWrites(main);
await main.postgres.query(`INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool)
  VALUES ('Home 20', 20000, 5000, 0, 'month', '')`);
for (const rows of SIZES) await measure(rows);

async function measure(rows: number): Promise<void> {
  const panel = await main.panel().signIn();
  const file = importFileOf(rows);
  const beforeMb = residentMb();
  const [grownMb, leaseMs]: [number[], number[]] = [[], []];
  const startedMs = performance.now();
  const running = importByApi(panel, file);
  do {
    grownMb.push(residentMb() - beforeMb);
    leaseMs.push((await readStatus(panel)).arbiter?.deadline_in_ms ?? 0);
  } while ((await Promise.race([running, delay(SAMPLE_MS)])) === undefined);
  const seconds = (performance.now() - startedMs) / 1_000;
  const result = await running;
  if (result.type !== 'report' || result.outcome !== 'imported') throw new Error(JSON.stringify(result));
  const what = `import of ${rows} rows`;
  const maxSeconds = rows / MIN_ROWS_PER_SECOND;
  const baseline = { what: 'COPY', samples: [await measureCopy()] };
  report({
    what,
    unit: 's',
    samples: [seconds],
    baseline,
    goal: `under ${maxSeconds} s`,
    isMet: ({ max }) => max < maxSeconds,
  });
  report({
    what: `${what}: more memory`,
    unit: 'MB',
    samples: grownMb,
    goal: `under ${MAX_MORE_MB} MB`,
    isMet: ({ max }) => max < MAX_MORE_MB,
  });
  report({
    what: `${what}: lease left`,
    unit: 'ms',
    samples: leaseMs,
    goal: `over ${MIN_LEASE_MS} ms`,
    isMet: ({ min }) => min > MIN_LEASE_MS,
  });
}

function residentMb(): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${String(main.bff.pid)}/status`, 'utf8'))?.[1]) / 1_000;
}

/** Returns seconds, and leaves the table empty. */
async function measureCopy(): Promise<number> {
  const path = `${main.postgres.socketDirectory}/subscribers.copy`;
  const run = (text: string) => main.postgres.query(text, [], { timeoutMs: 600_000 });
  await run(`COPY ${COLUMNS} TO '${path}'; TRUNCATE subscribers CASCADE`);
  const startedMs = performance.now();
  await run(`COPY ${COLUMNS} FROM '${path}'`);
  const seconds = (performance.now() - startedMs) / 1_000;
  await run('TRUNCATE subscribers CASCADE');
  return seconds;
}
