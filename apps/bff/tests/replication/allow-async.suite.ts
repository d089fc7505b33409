/**
 * Tests `durability = sync` without an arbiter: after the standby is lost, commits wait until an admin lets them go on
 * without it (docs/safety.md#durability).
 */
import { beforeAll, expect, test } from 'vitest';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { addSubscriber, expectRefusal, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { sharedPair } from '../support/shared-pair.ts';

let main: TestServer;
let secondary: TestServer;
let panel: PanelClient;

beforeAll(async () => {
  ({ one: main, other: secondary, onePanel: panel } = await sharedPair());
});

const allowAsync = (confirm: string) => panel.post<{ code?: string }>('/api/cluster/allow-async', { confirm });
const isIn = (state: string) =>
  waitForStatus(panel, `durability to be ${state}`, ({ durability }) => durability?.state === state, 60_000);

test('safety.md#durability: once it is set, the page says that a second server holds what was acknowledged', async () => {
  expectRefusal(await allowAsync('DC1 Primary'), 'BLOCKED', /wait for no standby/);
  await panel.expectOk(panel.patch('/api/cluster/settings', { durability: 'sync' }));
  const { durability } = await isIn('sync');
  expect(durability?.wanted).toBe('sync');
  // Main learns from the next heartbeat that the other server has its whole copy.
  await waitForStatus(panel, 'the page to say that nothing can be lost', ({ answers }) =>
    answers.some(({ question, code, answer }) => question === 'data_lost' && code === 'sync' && answer === 'No'),
  );
  await addSubscriber(panel, 'on-both');
  expectRefusal(await allowAsync('DC1 Primary'), 'BLOCKED', /streams/);
});

test('safety.md#durability: without an arbiter the admin’s "allow async" first gets the secondary’s signed promise', async () => {
  await secondary.postgres.kill();
  const waiting = panel.post('/api/subscribers', { username: 'waits' });
  const { actions, answers } = await isIn('stalled');
  expect(actions.allow_async.allowed).toBe(true);
  expect(answers).toContainEqual(expect.objectContaining({ question: 'data_lost', code: 'commits_wait' }));
  expectRefusal(await allowAsync('DC2 Standby'), 'CONFIRMATION_NEEDED', /DC1 Primary/);
  await panel.expectOk(allowAsync('DC1 Primary'));
  const { events } = await isIn('degraded');
  expect(events.find(({ type }) => type === 'durability_degraded')?.message).toMatch(/promised to wait/);
  expect(readNodeFile(secondary).membership?.promise).toMatchObject({ to_node_id: 1, term: 1 });
  expect(readNodeFile(main).membership?.durability).toMatchObject({ state: 'async', node_ids: [] });
  // The panel now answers the waiting request: the row is created, or the panel says that it may not be safe.
  await waiting;
  await addSubscriber(panel, 'on-main-alone');
});

test('safety.md#durability: the standby that returns is waited for again once it has caught up', async () => {
  await secondary.postgres.start();
  await isIn('sync');
  expect(await waitFor(() => subscribersOf(secondary), { describe: 'its rows' })).toContain('on-main-alone');
});
