/**
 * Main removes a server while no other member runs, and then dies. The removed server becomes main. Three real servers without an
 * arbiter (docs/safety.md#leavers).
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { joinSecondary } from '@proxpanel/testbed/join-servers';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, addSecondary } from '@proxpanel/testbed/pair';
import { addSubscriber, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost, writableServers } from '../support/promotions.ts';

test('the old main says that it cannot follow, and its advice brings it back', { timeout: 400_000 }, async () => {
  await using pair = await makePair({ one: { name: 'a' }, other: { name: 'b' }, names: { main: 'a', secondary: 'b' } });
  const { one: a, other: b, joined } = pair;
  const { server: c } = await addSecondary(pair, 'c');

  await Promise.all([b, c].map((server) => server.bff.stop()));
  await Promise.all([b, c].map((server) => server.postgres.stop()));
  const before = await a.panel().signIn();
  await before.expectOk(before.delete(`/api/cluster/nodes/${String(joined.secondary.nodeId)}`));
  await a.bff.kill();
  await a.postgres.kill();

  await Promise.all([b, c].map((server) => server.postgres.start()));
  await Promise.all([b, c].map((server) => server.bff.start()));
  const newMain = await b.panel().signIn();
  await promoteWhenLost(newMain);
  await addSubscriber(newMain, 'on-b');

  await a.postgres.start();
  await a.bff.start();
  const oldMain = await a.panel().signIn();
  const { verdict, actions } = await waitForStatus(
    oldMain,
    'the old main to tell its admin to leave',
    (status) => status.verdict.act?.code === 'leave',
    60_000,
  );
  expect(verdict.sentence).toBe('a cannot follow the new main, because it had removed that server from the cluster.');
  expect(actions.rejoin.allowed).toBe(false);
  expect(await writableServers(a, b, c)).toEqual(['b (main)']);

  await oldMain.expectOk(oldMain.post('/api/cluster/leave', { promote_database: false }));
  await newMain.expectOk(newMain.delete('/api/cluster/nodes/1'));
  const secret = await waitFor(() => Promise.resolve(readNodeFile(b).membership), {
    describe: 'the new main to use its new secret',
    until: (membership) => membership?.next_secret === null,
  });
  await joinSecondary(b, a, secret?.secret ?? '', 'a');
  expect(await subscribersOf(a)).toContain('on-b');
});
