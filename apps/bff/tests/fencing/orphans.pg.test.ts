/** Only the postmaster is killed, as by a kernel without memory, while a backend computes (docs/safety.md#database-down). */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { paste } from '../support/command-line.ts';
import { readNodeFile, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';

const JOB = "DO $$ BEGIN WHILE clock_timestamp() < now() + '150 s' LOOP END LOOP; END $$";

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000' },
    one: { environment: { RUN_SCRIPTS: 'true' } },
  });
}, 180_000);

afterAll(() => pair.testbed.dispose());

/** Returns the orphan's process id. */
async function leaveOrphan({ postgres }: TestServer): Promise<string> {
  // The query fails when its backend is killed.
  void postgres.query(JOB, [], { timeoutMs: 160_000 }).catch(() => undefined);
  const [job] = await waitFor(
    () => postgres.query<{ pid: number }>('SELECT pid FROM pg_stat_activity WHERE query = $1', [JOB]),
    {
      describe: 'the job',
      until: (rows) => rows.length === 1,
    },
  );
  const [postmaster] = (await readFile(join(postgres.dataDirectory, 'postmaster.pid'), 'utf8')).split('\n');
  process.kill(Number(postmaster), 'SIGKILL');
  return String(job?.pid);
}

test('without control, the page names the orphan, and its command lets PostgreSQL start', async () => {
  const command = `kill -KILL ${await leaveOrphan(pair.other)}`;
  await waitForStatus(pair.otherPanel, 'the orphan', ({ verdict }) => verdict.params['command'] === command);
  expect(await paste(pair.other, command)).toMatchObject({ exitCode: 0 });
  await waitForStatus(pair.otherPanel, 'its end', ({ verdict }) => verdict.code === 'copy_down');
  await pair.other.postgres.start();
  await waitUntilSettled(pair);
});

test('with control, an orphan delays neither the start nor, after a second crash, the hand-over', async () => {
  const { one, onePanel, otherPanel } = pair;
  await leaveOrphan(one);
  await waitFor(() => readNodeFile(one).membership?.promotions.length === 1, {
    describe: 'main to resume',
    deadlineMs: 25_000,
  });
  expect((await waitUntilSettled(pair)).main).toBe(one);
  await waitUntilProtected([onePanel, otherPanel], { deadlineMs: 45_000 });
  await leaveOrphan(one);
  await waitForIdleMain(otherPanel);
});
