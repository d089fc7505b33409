/** Tests planned changes in which main's PostgreSQL hangs while it stops. In every case some server takes writes again. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { changeWithHungArchiver } from '../support/hung-archiver.ts';
import { addSubscriber, readStatus } from '../support/panel-status.ts';
import { askToSwitch, setControl, waitForOperation } from '../support/switchovers.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ postgresSettings: { archive_mode: 'on', archive_command: 'true' }, writers: true });
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('safety.md#limits: a demotion does not wait for the archiver', async () => {
  await changeWithHungArchiver(pair);
});

test(
  'safety.md#limits: shut down but held up by its archiver, main is waited for no longer',
  { tags: 'long' },
  async () => {
    await setControl(pair, true);
    const { phases } = await changeWithHungArchiver(pair);
    expect(phases.find(({ name }) => name === 'shut_database')?.detail).toContain('has not ended within 20 s');
  },
);

test(
  'safety.md#limits: supervised, a process beside PostgreSQL ends the stop that hangs',
  { tags: 'long' },
  async () => {
    await Promise.all([pair.one, pair.other].map(({ bff }) => bff.restart({ POSTGRES_CONTROL: 'supervised' })));
    const supervision = new AbortController();
    const supervise = async ({ postgres }: TestServer): Promise<void> => {
      const { signal } = supervision;
      while (!signal.aborted) {
        await waitFor(() => signal.aborted || !postgres.isRunning(), {
          describe: 'PostgreSQL to end, or the test',
          deadlineMs: 300_000,
        });
        if (!signal.aborted) await postgres.start();
      }
    };
    const supervisors = [pair.one, pair.other].map(supervise);
    try {
      await changeWithHungArchiver(pair);
    } finally {
      supervision.abort();
      await Promise.all(supervisors);
    }
  },
);

async function controlByPgCtl(): Promise<void> {
  await Promise.all(
    [pair.one, pair.other].map(({ bff, postgres }) => {
      return bff.restart({ POSTGRES_CONTROL: `pg_ctl:${postgres.dataDirectory}`, RUN_SCRIPTS: 'true' });
    }),
  );
}

/** Expects that main rolled the change back, and that the operation says why and for how long nobody could write. */
async function expectRolledBack(main: TestServer, operation: Operation, reason: RegExp): Promise<void> {
  const { id } = operation;
  expect(operation.state, JSON.stringify(operation)).toBe('rolled_back');
  expect(operation.outcome).toMatch(reason);
  expect(operation.outcome).toMatch(/Nobody could write for \d+ s\./);
  expect((await waitUntilSettled(pair)).main).toBe(main);
  await addSubscriber(panelOf(pair, main), `after-${id.slice(0, 8)}`);
  const { events } = await readStatus(panelOf(pair, main));
  const event = events.find(({ details }) => details['operation_id'] === id && details['without_writes_ms']);
  expect(event?.message).toMatch(reason);
}

test('safety.md#limits: a stop that does not get as far as its checkpoint is ended, and main writes again', async () => {
  await controlByPgCtl();
  const { main } = await waitUntilSettled(pair);
  // A paused autovacuum launcher ignores the stop, like a process that waits for a dead disk.
  await pauseBackend(main.postgres, 'autovacuum launcher');
  const operation = await waitForOperation(pair, main, await askToSwitch(pair, main), 120_000);
  await expectRolledBack(main, operation, /not shut down within 20 s/);
});

test(
  'safety.md#limits: a candidate that never gets the last record says so, and main writes again',
  { tags: 'long' },
  async () => {
    await controlByPgCtl();
    const { main, secondary } = await waitUntilSettled(pair);
    using receiver = await pauseBackend(secondary.postgres, 'walreceiver');
    const operation = await waitForOperation(pair, main, await askToSwitch(pair, main), 120_000);
    receiver.resume();
    await expectRolledBack(main, operation, /gave it up: Not all of main's WAL was replayed in time/);
  },
);
