/**
 * Two panels that are never restarted make one cluster after the other. `LIFECYCLE_ROUNDS` says how many.
 *
 * @module-tag long
 */
import { expect, onTestFinished, test } from 'vitest';
import { ACKNOWLEDGED } from '@proxpanel/testbed/ha/generate-writes';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { configureMain, joinSecondary } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { guardsOf } from '@proxpanel/adapters/postgres/testing/guards';
import { panelOf, waitUntilSettled } from '@proxpanel/testbed/pair';
import { subscribersOf } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const ROUNDS = Number(process.env['LIFECYCLE_ROUNDS'] ?? 2);

test(
  'safety.md#end-of-a-membership: configure, join, switchover and disband refuse no write outside the switchover',
  { timeout: ROUNDS * 120_000 },
  async () => {
    const testbed = await createTestbed({ timers: 'long' });
    onTestFinished(() => testbed.dispose());
    const environment = { ...(await testbed.addArbiter()).environment, LEASE_TTL_MS: '10000' };
    let [main, other] = await Promise.all([
      testbed.addServer('one', { environment }),
      testbed.addServer('other', { environment }),
    ]);
    const created: string[] = [];
    const write = async (server: TestServer, round: number) => {
      const targets = [throughPanel(server.name, await server.panel().signIn())];
      const writer = startWriters({ targets, prefix: `round${String(round)}` });
      onTestFinished(() => writer.stop());
      return async () => {
        await writer.stop();
        created.push(...writer.ids);
        return Object.keys(writer.outcomes);
      };
    };
    // The first set-up may need a restart of PostgreSQL.
    let { clusterSecret } = await configureMain(main, main.name);
    let stopWriting = await write(main, 0);
    for (let round = 1; round <= ROUNDS; round += 1) {
      await joinSecondary(main, other, clusterSecret, other.name);
      const panels = new Map([
        [main, await main.panel().signIn()],
        [other, await other.panel().signIn()],
      ]);
      const pair = { one: main, other, panels };
      await waitUntilSettled(pair);
      expect(await stopWriting(), `before switchover ${String(round)}`).toEqual([ACKNOWLEDGED]);

      expect((await waitForOperation(pair, main, await askToSwitch(pair, main))).state).toBe('completed');
      [main, other] = [other, main];
      await waitUntilSettled(pair);
      expect(guardsOf(main.postgres)).not.toEqual([]);
      stopWriting = await write(main, round);

      const [panel, othersPanel] = [panelOf(pair, main), panelOf(pair, other)];
      await panel.expectOk(panel.post('/api/cluster/disband', {}));
      await othersPanel.expectOk(othersPanel.post('/api/cluster/leave', { promote_database: true }));
      await waitFor(() => guardsOf(main.postgres).length === 0, { describe: 'the guard to end' });
      ({ clusterSecret } = await configureMain(main, main.name));
    }
    expect(await stopWriting()).toEqual([ACKNOWLEDGED]);
    const kept = new Set(await subscribersOf(main));
    expect(created.filter((name) => !kept.has(name))).toEqual([]);
  },
);
