/** The main role moves by itself on a real pair (docs/failover.md#planning-the-main-role). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { TestServer } from '@proxpanel/testbed/server';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import { readNodeFile, waitForStatus } from '../support/panel-status.ts';
import { expectNothingLost, startClients } from '../support/switchovers.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ environment: { AUTO_FAILOVER: 'true' }, timers: 'long', writers: true });
}, 240_000);

afterAll(() => pair.testbed.dispose());

async function run(server: TestServer, ...words: string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await cli(server, ...words);
  expect([exitCode, stderr]).toEqual([0, '']);
  return stdout;
}

const until = (server: TestServer, what: string, isSo: (status: ClusterStatus) => boolean) =>
  waitForStatus(panelOf(pair, server), what, isSo, 90_000);

test(
  'after unattended updates, the role returns when the hold ends, and no row is lost',
  { tags: 'long' },
  async () => {
    const { main, secondary } = await waitUntilSettled(pair);
    await run(secondary, 'prefer', '--healthy-for', '1s');
    await run(main, 'hold', '--for', '1h', '--reason', 'Updates');
    const writers = startClients(pair);
    try {
      await run(main, 'promote', '--switchover', '--yes', '--reason', "Debian's unattended updates");
      await until(
        main,
        'the return to wait',
        ({ placement }) => placement?.waiting?.sentence.includes('paused') === true,
      );
      await run(main, 'hold', '--end');
      await until(main, 'the return', ({ writes, placement }) => writes.allowed && placement?.return_node_id === null);
      await writers.waitForAcks(20);
    } finally {
      await writers.stop();
    }
    await expectNothingLost(main, writers);
  },
);

test('a member that is never promoted automatically says so, and a scheduled switchover makes it main', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const blocks = [blockNamed('prefer-main'), blockNamed('schedule-switchover'), blockNamed('never-promote')];
  let said = '';
  for (const [, line = ''] of blocks.join('').matchAll(/^proxpanel-cluster (.*)/gm)) {
    said += await run(secondary, ...(line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', '')));
  }
  expect(said).toMatch(/preferred main is "DC1 Primary".*is scheduled for.*is never promoted automatically/s);
  for (const server of [main, secondary]) {
    const { verdict } = await until(
      server,
      'the blocker',
      ({ failover }) => failover?.blockers.some(({ code }) => code === 'manual_only') === true,
    );
    expect(verdict.level).not.toBe('protected');
  }
  const panel = panelOf(pair, main);
  const [preferred, target] = [main, secondary].map((server) => readNodeFile(server).membership?.node_id);
  const scheduled = { at: new Date(Date.now() + 8_000).toISOString(), node_id: target };
  await panel.expectOk(panel.patch('/api/cluster/placement', { preferred_node_id: preferred, scheduled }));
  const { placement } = await until(
    secondary,
    'the switchover',
    ({ writes }) => writes.allowed && readNodeFile(secondary).membership?.placement?.main_node_id === target,
  );
  expect(placement).toMatchObject({ preferred_node_id: preferred, return_node_id: null, failure: null });
});
