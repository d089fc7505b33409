/** After a split brain, an admin goes back to the old main, and no row is lost (docs/failover.md#going-back). */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import { expectRefusal, readNodeFile, subscribersOf } from '../support/panel-status.ts';
import { promoteWhenLost, waitForEnd, writableServers } from '../support/promotions.ts';

interface Side {
  readonly name: string;
  readonly server: TestServer;
  readonly panel: PanelClient;
}

let testbed: Testbed;
let a: Side;
let b: Side;

const sell = ({ panel }: Side, username: string) =>
  panel.expectOk(panel.post('/api/subscribers', { username, password: 'a-long-password' }));

beforeAll(async () => {
  const pair = await makePair({
    names: { main: 'a', secondary: 'b' },
    one: { name: 'a' },
    // So b is shut by a stop, and a by a demotion.
    other: { name: 'b', environment: { RUN_SCRIPTS: 'true' } },
  });
  const { one, other } = pair;
  testbed = pair.testbed;
  a = { name: 'a', server: one, panel: pair.onePanel };
  b = { name: 'b', server: other, panel: pair.otherPanel };
  await sell(a, 'before');
  await waitFor(() => subscribersOf(other), { describe: 'the row to arrive', until: (rows) => rows.length === 1 });
  await one.kill();
  await promoteWhenLost(b.panel);
  await sell(b, 'on-b');
  await other.postgres.query(`UPDATE subscribers SET expires_at = '2040-01-01Z' WHERE username = 'before'`);
  await rm(join(one.postgres.dataDirectory, 'standby.signal'), { force: true });
  await one.postgres.start();
  await one.postgres.query(
    `INSERT INTO subscribers (username, password_sealed) SELECT 'on-a', password_sealed FROM subscribers`,
  );
  await one.postgres.query(`UPDATE subscribers SET open_sessions = 1 WHERE username = 'before'`);
  await one.start();
}, 300_000);

afterAll(() => testbed.dispose());

/** Returns the path of this diverged server's list, once its page offers to go back. */
async function offeredPath({ panel, name }: Side): Promise<string> {
  const { lists } = await waitFor(() => panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows')), {
    describe: `the list of ${name}`,
    deadlineMs: 60_000,
    until: (reply) => reply.lists[0]?.node_name === name,
  });
  const path = `/api/cluster/lost-rows/${String(lists[0]?.id)}`;
  await waitFor(() => panel.expectOk(panel.get<ReplyOf<'previewGoBack'>>(`${path}/go-back`)), {
    describe: 'nothing to speak against going back',
    until: ({ reasons }) => reasons.length === 0,
  });
  return path;
}

/** The admin is on the page of the diverged server. */
async function goBack(from: Side, to: Side): Promise<void> {
  const path = `${await offeredPath(to)}/go-back`;
  expectRefusal(await to.panel.post(path, { confirm: from.name }), 'CONFIRMATION_NEEDED');
  const { operation_id: id } = await to.panel.expectOk(to.panel.post<ReplyOf<'goBack'>>(path, { confirm: to.name }));
  for (const { panel } of [from, to]) {
    const { state, outcome, phases } = await waitForEnd(panel, id);
    expect([state, phases.filter((phase) => phase.state !== 'completed')], String(outcome)).toEqual(['completed', []]);
  }
  expect(await writableServers(a.server, b.server)).toEqual([`${to.name} (main)`]);
  for (const { panel, server } of [from, to]) {
    const { lists } = await panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'));
    expect(lists).toMatchObject([{ id, node_name: from.name, gaps: [] }]);
    expect(isInForce(readNodeFile(server).membership?.hold ?? null, Date.now())).toBe(true);
  }
}

test('the old main is main again, and the former main keeps its rows', async () => {
  await goBack(b, a);
  expect([await subscribersOf(a.server), await subscribersOf(b.server)]).toEqual([
    ['before', 'on-a'],
    ['before', 'on-b'],
  ]);
  expect(readNodeFile(b.server).membership).toMatchObject({ term: 3, fence: { kind: 'superseded' } });
});

test('the admin may choose again, also on the command line', async () => {
  await sell(a, 'later-on-a');
  await offeredPath(b);
  const { exitCode, stdout, stderr } = await cli(b.server, 'promote', '--go-back', '--confirm', 'b');
  expect(exitCode, stdout + stderr).toBe(0);
  await sell(b, 'later-on-b');
  await goBack(b, a);
});

test('after Add all there is no way back, and after the rejoin both servers have every row', async () => {
  const path = await offeredPath(b);
  const added = await a.panel.expectOk(a.panel.post<ReplyOf<'addAllRows'>>(`${path}/add-all`, { with_changes: true }));
  expect(added).toMatchObject({
    added: { subscribers: 2 },
    changed: { subscribers: 1 },
    without_secret: 0,
    skipped: [],
  });
  expectRefusal(await a.panel.post(`${path}/go-back`, { confirm: 'b' }), 'BLOCKED', 'were added to main already');
  await a.panel.expectOk(a.panel.post(`${path}/rejoin`, {}));
  await waitFor(() => readNodeFile(b.server).membership?.divergence === null, {
    describe: 'the rejoin to end',
    deadlineMs: 120_000,
  });
  const all = ['before', 'later-on-a', 'later-on-b', 'on-a', 'on-b'];
  expect([await subscribersOf(a.server), await subscribersOf(b.server)]).toEqual([all, all]);
});
