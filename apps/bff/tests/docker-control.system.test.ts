/** Tests planned changes between two PostgreSQL that run in real containers (POSTGRES_CONTROL=docker:…). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startDockerEngine, type DockerEngine } from '@proxpanel/testbed/docker-engine';
import { changeWithHungArchiver } from './support/hung-archiver.ts';
import { makePair, type Pair } from './support/switchovers.ts';

let pair: Pair;
let engine: DockerEngine;

beforeAll(async () => {
  pair = await makePair({}, undefined, { postgresSettings: { archive_mode: 'on', archive_command: 'true' } });
  engine = await startDockerEngine(pair.testbed.workspace);
  for (const { postgres, bff } of [pair.one, pair.other]) {
    const container = await engine.runPostgres(postgres);
    await bff.restart({ POSTGRES_CONTROL: `docker:${container}`, RUN_SCRIPTS: 'true', HOME: engine.home });
  }
}, 240_000);

afterAll(async () => {
  await engine.dispose();
  await pair.testbed.dispose();
});

test('safety.md#limits: a container that its archiver keeps from stopping is ended, and its PostgreSQL follows', async () => {
  const { phases } = await changeWithHungArchiver(pair);
  expect(phases.find(({ name }) => name === 'shut_database')?.detail).toContain('has not ended within 20 s');
  // And back again, so that each of the two is stopped and started by docker.
  await changeWithHungArchiver(pair);
});
