/**
 * Tests servers whose data, WAL and state lie on one disk, and this disk is full (docs/safety.md#room): a secondary does not
 * become main by a planned change, and a main gives its role away.
 */
import { rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePerishableDisk, type PowerLossDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { runChecked } from '@proxpanel/testbed/command';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { readStatus, waitForStatus } from './support/panel-status.ts';
import { expectNothingLost, startClients } from './support/switchovers.ts';

let pair: Pair;
let disk: PowerLossDisk;
let othersDisk: PowerLossDisk;

async function readNotices(server: TestServer): Promise<string> {
  const { notices } = await readStatus(panelOf(pair, server));
  return notices.map(({ sentence }) => sentence).join(' ');
}

beforeAll(async () => {
  const environment = { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000', FAILOVER_AFTER_MS: '120000' };
  pair = await makePair({
    environment,
    writers: true,
    prepare: async ({ workspace }) => {
      disk = await makePerishableDisk(workspace, 'one', 400);
      // It must also have space for all the WAL with which the last test fills main's.
      othersDisk = await makePerishableDisk(workspace, 'other', 2_000);
    },
  });
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('safety.md#room: a secondary with a full disk is told, and cannot become main before there is space', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const [mainPanel, panel] = [panelOf(pair, main), panelOf(pair, secondary)];
  const filler = join(othersDisk.directory, 'filler');
  const { bavail, bsize } = await statfs(othersDisk.directory);
  await runChecked(['fallocate', '-l', String(bavail * bsize - 30_000_000), filler]);
  await waitForStatus(panel, 'the page to tell the disk', ({ notices }) =>
    notices.some(({ code, sentence }) => code === 'disk_full' && sentence.includes('are left')),
  );
  await waitForStatus(mainPanel, 'main to refuse the change', ({ promote }) =>
    promote.reasons.some(({ code }) => code === 'disk_full'),
  );
  await rm(filler);
  await waitForStatus(mainPanel, 'the change to be allowed again', ({ promote }) => promote.allowed);
});

test('safety.md#room: a main whose only disk is full gives its role to the other server, and nothing is lost', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  expect(main.name).toBe('one');
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(100);
    await disk.fillUp();
    // Write only WAL, until the other server takes writes. One crash of PostgreSQL is not enough: if its last record did not
    // fit, there is space for a few shorter ones after its restart, and main rightly goes on.
    await waitFor(
      async () => {
        const fill = "SELECT pg_logical_emit_message(false, 'fill', repeat('x', 4000000)) FROM generate_series(1, 4)";
        // The query fails once the disk is full. The test waits for exactly that.
        const failure = await main.postgres.query(fill).then(() => 'none', String);
        const isTaken = writers.acks.some(({ server }) => server === secondary.name);
        // If the test fails, its message shows why PostgreSQL failed and what the panels say.
        return { isTaken, failure, notices: isTaken ? [] : await Promise.all([main, secondary].map(readNotices)) };
      },
      { describe: 'the other server to take writes', until: ({ isTaken }) => isTaken },
    );
  } finally {
    await writers.stop();
  }
  await expectNothingLost(secondary, writers);
});
