/**
 * Tests two mains of the same term: two secondaries that did not hear each other were both promoted (docs/safety.md#terms).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, type Pair, addSecondary } from '@proxpanel/testbed/pair';
import { waitForWrites } from '@proxpanel/testbed/join-servers';
import { addSubscriber, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost, writableServers } from '../support/promotions.ts';

let pair: Pair;
let a: TestServer;
let b: TestServer;
let c: TestServer;
let panels: Record<'b' | 'c', PanelClient>;

beforeAll(async () => {
  pair = await makePair({ one: { name: 'a' }, other: { name: 'b' }, names: { main: 'a', secondary: 'b' } });
  ({ one: a, other: b } = pair);
  ({ server: c } = await addSecondary(pair, 'c'));
  panels = { b: pair.otherPanel, c: await c.panel().signIn() };
  // Main is lost. An admin promotes each of the others while the panel of the other one does not answer.
  await Promise.all([a.kill(), c.bff.kill()]);
  await promoteWhenLost(panels.b);
  await addSubscriber(panels.b, 'on-b');
  await b.bff.kill();
  await c.bff.start();
  await c.bff.waitUntilReady();
  await promoteWhenLost(panels.c);
  await addSubscriber(panels.c, 'on-c');
}, 300_000);

afterAll(() => pair.testbed.dispose());

const isReadOnly = async (server: TestServer) => server.postgres.isRunning() && (await server.postgres.isInRecovery());

test('safety.md#terms: once they hear each other both are shut, also if one was read-only already', async () => {
  expect([readNodeFile(b), readNodeFile(c)].map(({ membership }) => membership?.term)).toEqual([2, 2]);
  // PostgreSQL of a main comes up read-only. So server c never hears that server b takes writes.
  await b.postgres.kill();
  await b.postgres.start();
  await b.bff.start();
  await waitFor(() => isReadOnly(c), { describe: 'c to be shut', deadlineMs: 60_000 });
  for (const panel of Object.values(panels)) {
    const status = await waitForStatus(
      panel,
      'the page to let the admin choose',
      ({ verdict, actions }) => verdict.code === 'split_brain' && actions.claim_main.allowed,
    );
    expect(status.writes.allowed).toBe(false);
  }
  expect(await writableServers(b, c)).toEqual([]);
});

test('failover.md#rows-of-both-sides: before the choice, both pages list the rows of both servers', async () => {
  // A server knows where the two part only after its next probe of the other one.
  for (const panel of Object.values(panels)) {
    await waitFor(() => panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows')), {
      describe: 'the page to offer the comparison',
      until: ({ parting }) => parting?.at != null,
    });
  }
  await panels.b.expectOk(panels.b.post('/api/cluster/lost-rows/comparison', {}));
  for (const panel of Object.values(panels)) {
    const { lists, parting } = await panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'));
    expect(parting?.at).toEqual(expect.any(String));
    const found: Record<string, unknown> = {};
    for (const { id, node_name: name, gaps } of parting?.lists ?? []) {
      // `lists` can have another list: the server that was shut first keeps its rows if the other one is still main.
      expect(lists.map((kept) => kept.id)).not.toContain(id);
      const path = `/api/cluster/lost-rows/${id}/rows?table=subscribers`;
      const { rows } = await panel.expectOk(panel.get<ReplyOf<'lostRows'>>(path));
      found[name] = [...gaps, ...rows.map(({ act, by, old }) => [act, by, old?.['username']])];
    }
    expect(found).toEqual({ b: [['created', 'admin', 'on-b']], c: [['created', 'admin', 'on-c']] });
  }
});

test('safety.md#terms: the chosen one is not shut again by the other, which hears of the choice later', async () => {
  await c.bff.kill();
  await panels.b.expectOk(panels.b.post('/api/cluster/claim-main', { confirm: 'b' }));
  await waitForStatus(panels.b, 'b to take writes', ({ writes }) => writes.allowed);
  await c.bff.start();
  // Server c shows main's headline until the last steps of b's promotion have ended.
  const status = await waitForStatus(
    panels.c,
    'c to accept b, and to hear that its promotion has ended',
    ({ divergence, verdict }) => divergence?.main_term === 3 && verdict.code !== 'resuming',
  );
  expect([status.verdict.code, status.actions.rejoin.allowed]).toEqual(['diverged_here', true]);
  await addSubscriber(panels.b, 'after-the-choice');
  expect(readNodeFile(b).membership).toMatchObject({ term: 3, fence: null });
  expect(await writableServers(b, c)).toEqual(['b (main)']);
});

test('safety.md#terms: after a restart the chosen one is main again by itself, for the other one says so', async () => {
  await b.postgres.kill();
  await waitForWrites(b, false);
  await b.postgres.start();
  await waitForWrites(b);
  await addSubscriber(panels.b, 'after-the-restart');
  expect(await subscribersOf(b)).toEqual(['after-the-choice', 'after-the-restart', 'on-b']);
  expect(await subscribersOf(c)).toEqual(['on-c']);
});
