/**
 * Tests that an old main rejoins by itself (docs/failover.md#automatic-rejoin). Each server has a host of its own, and the
 * arbiter is on a third one.
 */
import { readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { cutCable } from '@proxpanel/testbed/ha/faults';
import type { HaCluster, HaNode } from '@proxpanel/testbed/ha/ha-cluster';
import { makeCluster } from '@proxpanel/testbed/ha/make-cluster';
import { pairOf, withLogs } from '@proxpanel/testbed/ha/scenario';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { addSubscriber, subscribersOf, waitForStatus } from '../support/panel-status.ts';

const ROW = 'only-on-the-old-main';

/** Cuts main's link, lets main acknowledge a row that the other server never gets, and fixes the link after the failover. */
async function loseMainWithRow(cluster: HaCluster, old: HaNode, other: HaNode): Promise<void> {
  await cutCable(cluster, old);
  const { postgres } = old.server;
  const address = ['-h', postgres.socketDirectory, '-p', String(postgres.port), '-U', 'postgres', '-d', 'proxpanel'];
  await postgres.runProgram('psql', ['-Xq', ...address, '-c', `INSERT INTO subscribers (username) VALUES ('${ROW}')`]);
  await waitFor(() => cluster.writable(), {
    describe: 'the other server to be the only main',
    deadlineMs: 60_000,
    until: (nodes) => nodes.length === 1 && nodes[0] === other,
  });
  await cluster.testbed.healHost(old.server);
}

test('with async, an old main waits for an admin; with "always", it rejoins and keeps its rows in a list', async () => {
  await using cluster = await makeCluster({
    control: true,
    leaseTtlMs: 3_000,
    timers: 'short',
    databaseMb: 0,
  });
  await withLogs(cluster, async () => {
    const [old, other] = await pairOf(cluster);
    await loseMainWithRow(cluster, old, other);
    const waits = ({ divergence, verdict }: ClusterStatus): boolean =>
      divergence !== null && verdict.code === 'diverged_here' && verdict.sentence.includes('only on');
    await waitForStatus(old.panel, 'the old main to wait', waits, 60_000);
    expect(await subscribersOf(old.server)).toContain(ROW);

    await other.panel.expectOk(other.panel.patch('/api/cluster/settings', { auto_rejoin: 'always' }));
    await waitForStatus(old.panel, 'the old main to follow', ({ divergence }) => divergence === null, 120_000);
    await addSubscriber(other.panel, 'after-the-return');
    await waitFor(() => subscribersOf(old.server), {
      describe: 'the next row',
      until: (names) => names.includes('after-the-return'),
    });
    expect(await subscribersOf(old.server)).not.toContain(ROW);

    const { lists } = await other.panel.expectOk(other.panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'));
    expect(lists).toMatchObject([{ gaps: [] }]);
    // The old main's panel may have written a row of its own meanwhile, for example of a session.
    expect(lists[0]?.tables).toContainEqual(expect.objectContaining({ name: 'subscribers', created: 1 }));
    const events = await waitFor(
      () => other.panel.expectOk(other.panel.get<ReplyOf<'events'>>('/api/cluster/events?type=rejoin_completed')),
      { describe: 'the event on main', until: (reply) => reply.events.length > 0 },
    );
    expect(events.events[0]?.message).toMatch(/rejoined by itself in .* Saved in a list: \d.*\.$/);
    const { dataDirectory } = old.server.postgres;
    const kept = await waitFor(() => readdir(dirname(dataDirectory)), {
      describe: 'the old data',
      until: (names) => names.some((name) => name.includes('.before-rejoin-')),
    });
    const rest = kept.find((name) => name.startsWith(`${basename(dataDirectory)}.before-rejoin-`)) ?? 'none';
    await waitFor(() => readdir(join(dirname(dataDirectory), rest)), {
      describe: 'only the WAL to be left',
      deadlineMs: 60_000,
      until: (names) => names.join() === 'pg_wal',
    });
  });
}, 600_000);
