/**
 * Tests a main that loses its power, and with it WAL that its disk had reported as written (docs/safety.md#returned-main).
 * The server that holds this WAL takes over.
 */
import { open, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';

let pair: Pair;

beforeAll(async () => {
  // With these high limits no server takes over because main is silent, or because main's PostgreSQL starts slowly.
  pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '60000', FAILOVER_AFTER_MS: '120000' },
  });
}, 240_000);

afterAll(() => pair.testbed.dispose());

const segmentBytes = 16 * 1024 * 1024;

/**
 * Returns a position in the WAL files. A test may remove all WAL after this position, because the last checkpoint lies
 * before it.
 */
async function markWal({ postgres }: TestServer): Promise<{ file: string; offset: number }> {
  await postgres.query('SELECT pg_switch_wal()');
  await postgres.query('CHECKPOINT');
  const [place] = await postgres.query<{ file: string; offset: number }>(
    'SELECT file_name AS file, file_offset AS "offset" FROM pg_walfile_name_offset(pg_current_wal_flush_lsn())',
  );
  if (place === undefined) throw new Error('PostgreSQL says where its WAL is.');
  return { file: join(postgres.dataDirectory, 'pg_wal', place.file), offset: place.offset };
}

/**
 * Adds a row and waits until the secondary has it. Then removes the row from main's WAL, as a power cut may do, and restarts
 * main's machine.
 */
async function loseRowWithPower(main: TestServer, secondary: TestServer, username: string): Promise<void> {
  await waitFor(() => Promise.resolve(readNodeFile(main).membership), {
    describe: 'main to keep how far it has written',
    until: (membership) => membership?.own_end != null,
  });
  const { file, offset } = await markWal(main);
  await addSubscriber(panelOf(pair, main), username);
  await waitFor(() => subscribersOf(secondary), {
    describe: `${username} to arrive`,
    until: (rows) => rows.includes(username),
  });
  await main.bff.kill();
  await main.postgres.kill();
  const wal = await open(file, 'r+');
  await wal.write(Buffer.alloc(segmentBytes - offset), 0, segmentBytes - offset, offset);
  await wal.close();
  const nodeFile = join(main.stateDirectory, 'node.json');
  const bootId = readNodeFile(main).membership?.own_end?.boot.boot_id ?? '';
  await writeFile(nodeFile, (await readFile(nodeFile, 'utf8')).replaceAll(bootId, 'the-boot-before'));
  await main.postgres.start();
  expect(await subscribersOf(main)).not.toContain(username);
  await main.bff.start();
  await main.bff.waitUntilReady();
}

test('the other server holds what main lost with its power: it takes over, and the old main follows it', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await loseRowWithPower(main, secondary, 'held');
  expect(await waitUntilSettled(pair)).toEqual({ main: secondary, secondary: main });
  expect(await subscribersOf(secondary)).toEqual(['held']);
  await waitFor(() => subscribersOf(main), {
    describe: 'the old main to have the row again',
    until: (rows) => rows.includes('held'),
  });
});

test('where that server may not take over by itself, an admin chooses; what is given up stays on the other one', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  // Main changed a moment ago. Until an admin acknowledges that change, no other server takes over by itself.
  await loseRowWithPower(main, secondary, 'given-up');
  const panel = panelOf(pair, main);
  const { notices, server } = await waitForStatus(panel, 'main to say what it lacks', (status) =>
    status.notices.some(({ code, sentence }) => code === 'main_waiting' && sentence.includes('has lost')),
  );
  expect(notices.find(({ code }) => code === 'main_waiting')?.sentence).toMatch(/Make .+ the main server there, or/);
  expect(await main.postgres.isInRecovery()).toBe(true);
  await panel.expectOk(panel.post('/api/cluster/claim-main', { confirm: server.display_name }));
  await waitForStatus(panel, 'main to take writes', ({ writes }) => writes.allowed);
  const { divergence } = await waitForStatus(
    panelOf(pair, secondary),
    'the other server to say that it has diverged',
    (status) => status.divergence !== null,
    60_000,
  );
  expect(divergence).not.toBeNull();
  expect(await subscribersOf(secondary)).toContain('given-up');
  expect(await subscribersOf(main)).not.toContain('given-up');
});
