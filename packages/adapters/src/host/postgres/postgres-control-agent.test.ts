import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryDirectory } from '@proxpanel/cluster/testing/node-file';
import { createAgentWay } from './postgres-control-agent.ts';

const { signal } = new AbortController();
const report = (lsn: string, state = 'shut down'): string =>
  `printf 'Database cluster state: ${state}\\nLatest checkpoint location: ${lsn}\\n'`;

async function agentIn(directory: string, stopAndReport: string) {
  const agent = join(directory, 'ask-agent');
  const answers = `case $1 in stop-and-report) ${stopAndReport} ;; control-data) ${report('0/2')} ;; esac`;
  await writeFile(agent, `#!/bin/sh\necho "$1" >>"$0.log"\n${answers}\n`, { mode: 0o755 });
  const verbs = async (): Promise<string[]> => (await readFile(`${agent}.log`, 'utf8')).trim().split('\n');
  return { way: createAgentWay(agent, '15', 'main'), verbs };
}

test('one call stops PostgreSQL and finds the end of its WAL; the report is never used later', async () => {
  await using directory = await temporaryDirectory();
  const { way, verbs } = await agentIn(directory.path, report('0/1'));
  await way.stop(signal);
  expect(await way.latestCheckpoint(signal)).toBe(1n);
  expect(await verbs()).toEqual(['stop-and-report']);
  expect(await way.latestCheckpoint(signal)).toBe(2n);
  await way.stop(signal);
  await way.start(signal);
  expect(await way.latestCheckpoint(signal)).toBe(2n);
});

test('an older agent gets the two calls that it knows', async () => {
  await using directory = await temporaryDirectory();
  const { way, verbs } = await agentIn(directory.path, 'exit 2');
  await way.stop(signal);
  expect(await way.latestCheckpoint(signal)).toBe(2n);
  expect(await verbs()).toEqual(['stop-and-report', 'stop', 'control-data']);
});

test('a stop without a shutdown checkpoint gives no end of WAL', async () => {
  await using directory = await temporaryDirectory();
  const { way } = await agentIn(directory.path, report('0/1', 'in production'));
  await way.stop(signal);
  await expect(way.latestCheckpoint(signal)).rejects.toThrow('not shut down in order');
});
