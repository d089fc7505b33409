/** Tests the control of two PostgreSQL that run in real containers (POSTGRES_CONTROL=docker:…). */
import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startDockerEngine, type DockerEngine } from '@proxpanel/testbed/docker-engine';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { createDockerWay } from '@proxpanel/adapters/host/postgres/postgres-control-docker';
import { minimalEnvironment } from '@proxpanel/adapters/host/run-program';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { changeWithHungArchiver } from '../support/hung-archiver.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

let pair: Pair;
let engine: DockerEngine;
const containers = new Map<string, string>();

beforeAll(async () => {
  pair = await makePair({ postgresSettings: { archive_mode: 'on', archive_command: 'true' }, writers: true });
  engine = await startDockerEngine(pair.testbed.workspace);
  for (const { postgres, bff } of [pair.one, pair.other]) {
    const container = await engine.runPostgres(postgres);
    containers.set(postgres.dataDirectory, container);
    await bff.restart({ POSTGRES_CONTROL: `docker:${container}`, RUN_SCRIPTS: 'true', HOME: engine.home });
  }
}, 240_000);

afterAll(async () => {
  await engine.dispose();
  await pair.testbed.dispose();
});

test(
  'safety.md#limits: a container that its archiver keeps from stopping is ended, and its PostgreSQL follows',
  { tags: 'long' },
  async () => {
    const { phases } = await changeWithHungArchiver(pair);
    expect(phases.find(({ name }) => name === 'shut_database')?.detail).toContain('has not ended within 20 s');
    // And back again, so that each of the two is stopped and started by docker.
    const { main, secondary } = await waitUntilSettled(pair);
    const back = await waitForOperation(pair, main, await askToSwitch(pair, main), 120_000);
    expect(back.state, JSON.stringify(back)).toBe('completed');
    expect((await waitUntilSettled(pair)).main).toBe(secondary);
  },
);

test('a stopped main gets its missing standby.signal and starts read-only; an existing file is kept', async () => {
  const { postgres } = (await waitUntilSettled(pair)).main;
  // The panels would write the file too, and promote.
  await Promise.all([pair.one, pair.other].map(({ bff }) => bff.kill()));
  Object.assign(minimalEnvironment, { HOME: engine.home });
  const control = createDockerWay(containers.get(postgres.dataDirectory) ?? '');
  const { signal } = new AbortController();
  const file = join(postgres.dataDirectory, 'standby.signal');
  await control.stop(signal);

  await writeFile(file, 'kept');
  await control.ensureStandbySignal(signal);
  expect(await readFile(file, 'utf8')).toBe('kept');

  await rm(file);
  await control.ensureStandbySignal(signal);
  const { uid, gid } = await stat(postgres.dataDirectory);
  expect(await stat(file)).toMatchObject({ uid, gid });
  await control.start(signal);
  await waitFor(() => postgres.isInRecovery(), { describe: 'PostgreSQL to run as a standby' });
});
