/** An admin repairs an old main, whose outside world is in memory (docs/failover.md#the-old-main-returns). */
import { Fault } from '@proxpanel/contracts/fault';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test, vi } from 'vitest';
import { peerOf, rejoinScriptOf } from '../testing/node-file.ts';
import { anOldMain, AT, divergence, foundRow, promotion, supersededFence } from '../testing/old-main-in-memory.ts';
import { withMembership } from '../state/membership.ts';
import { changeMembership } from '../state/change-membership.ts';
import { keepLostRows } from './lost-rows/keep-lost-rows.ts';
import { beginRejoin, completeRejoin, completeRejoinWhenStreaming, evaluateRejoin, rejoinNode } from './rejoin-node.ts';

type OldMain = Awaited<ReturnType<typeof anOldMain>>;
const scriptOf = ({ context }: OldMain) => context.nodeFile.get().join_script;

test('the rows that only it has are in a list before its repair begins', async () => {
  await using old = await anOldMain();
  Object.assign(old.context, { own: { ...old.context.own, runScripts: false } });
  const reply = await rejoinNode(old.context, { without_list: false });
  expect(old.world.lists).toHaveLength(1);
  expect(reply.script_path).toBe('/scripts/rejoin.sh');
  // Without RUN_SCRIPTS, the admin runs it.
  expect(old.world.scripts).toEqual([]);
  Object.assign(old.context, { own: { ...old.context.own, runScripts: true } });
  await rejoinNode(old.context, { without_list: false });
  expect(old.world.scripts).toEqual(['/scripts/rejoin.sh']);
  await expect(rejoinNode(old.context, { without_list: false })).rejects.toMatchObject({ code: 'BUSY' });
  await expect(beginRejoin(old.context, 1)).rejects.toMatchObject({ code: 'BUSY' });
  expect(old.world.scripts).toHaveLength(1);
});

test('with a third server, the repaired server keeps the WAL that the third one may still need', async () => {
  for (const [others, keeps] of [[1, 'no'] as const, [2, 'yes'] as const]) {
    await using old = await anOldMain();
    const { context } = old;
    const peers = [1, 2, 3].slice(0, others + 1).map((id) => peerOf(id));
    await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, peers })));
    const written: string[] = [];
    context.host.writeScript = (name, text) => {
      written.push(text);
      return Promise.resolve(`/scripts/${name}`);
    };
    await rejoinNode(context, { without_list: false });
    expect(written.join('')).toMatch(new RegExp(`^KEEP_OLD_WAL='?${keeps}'?$`, 'm'));
  }
});

test('without a list, its rows are deleted only if the admin says so', async () => {
  await using old = await anOldMain();
  const { context, world } = old;
  world.fault = new Fault('HOST_FAULT', 'pg_waldump is missing.');
  await expect(rejoinNode(context, { without_list: false })).rejects.toMatchObject({
    code: 'CONFIRMATION_NEEDED',
    message: 'The rows that only this server has could not be kept in a list: pg_waldump is missing.',
    details: { reasons: [{ code: 'no_list' }] },
  });
  expect(scriptOf(old)).toBeNull();
  world.fault = new TypeError('A bug in the program.');
  await expect(rejoinNode(context, { without_list: false })).rejects.toThrow(TypeError);
  await rejoinNode(context, { without_list: true });
  expect([world.lists.length, world.scripts.length]).toEqual([0, 1]);
});

test('the admin waits 25 s for a long list, which goes on to be made', async () => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  const { append } = context.lostRowFiles;
  context.lostRowFiles.append = (id, rows) => server.clock.runFor(40_000).then(() => append(id, rows));
  const beganMs = server.clock.steadyMs();
  await expect(rejoinNode(context, { without_list: false })).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  expect(server.clock.steadyMs() - beganMs).toBe(25_000);
  await server.clock.runFor(20_000);
  expect(world.lists).toHaveLength(1);
  await rejoinNode(context, { without_list: false });
  expect(world.scripts).toHaveLength(1);
});

test('safety.md#rejoin: no repair begins that would delete rows of a server that takes writes', async () => {
  await using old = await anOldMain();
  old.server.outside.seeDatabase('writable');
  const refused = { code: 'BLOCKED', details: { reasons: [{ code: 'writable' }] } };
  await expect(rejoinNode(old.context, { without_list: true })).rejects.toMatchObject(refused);
  await expect(beginRejoin(old.context, 1)).rejects.toMatchObject(refused);
  expect(old.world.scripts).toEqual([]);
});

test('safety.md#rejoin: no repair begins by itself if PostgreSQL changed its state while the script was written', async () => {
  await using old = await anOldMain();
  const { context } = old;
  context.nodeFile.onChange(() => (context.memory.databaseSinceMs += 1));
  await expect(beginRejoin(context, 1)).rejects.toMatchObject({ code: 'BUSY' });
  expect(old.world.scripts).toEqual([]);
});

test('safety.md#rejoin: why a server cannot be repaired', async () => {
  await using old = await anOldMain({ fence: null });
  const { context } = old;
  expect(evaluateRejoin(context)).toEqual([]);
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, peers: [peerOf(2)] })));
  expect(evaluateRejoin(context)).toMatchObject([{ code: 'main_unknown' }]);
  const removed = (nodeId: number) => ({ node_id: nodeId, secret: 'ab'.repeat(32), until: AT });
  await changeMembership(context, (now) => ({ ...now, removed_nodes: [removed(9)] }));
  expect(evaluateRejoin(context)).toMatchObject([{ code: 'main_unknown' }]);
  await changeMembership(context, (now) => ({ ...now, removed_nodes: [removed(9), removed(now.main_node_id)] }));
  expect(evaluateRejoin(context)).toMatchObject([
    { code: 'main_removed', sentence: expect.stringMatching(/join again/) as string },
  ]);
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  expect(evaluateRejoin(context)).toMatchObject([{ code: 'not_configured' }]);
  await completeRejoin(context);
});

/** Ends the repair that the panel has begun `attempt` times: the database now has main's rows. */
async function endRepair(old: OldMain, attempt: number | null): Promise<void> {
  const { context } = old;
  if (attempt === null) await rejoinNode(context, { without_list: false });
  else await beginRejoin(context, attempt);
  context.rows.listPromotions = () => Promise.resolve([promotion]);
  old.server.disk.receives();
}

test('safety.md#rejoin: the repair counts as ended once WAL arrives from main, and is told once', async () => {
  await using old = await anOldMain();
  const { context, server } = old;
  await completeRejoinWhenStreaming(context);
  await endRepair(old, null);
  context.roles.shutGate('fence');
  context.memory.standingFaults.set('fence', 'Its writes could not be stopped.');
  context.memory.autoRejoin = { state: 'repairs', code: 'repairs', sentence: 'It comes back.' };
  await completeRejoinWhenStreaming(context);
  expect(context.nodeFile.get().membership?.divergence).not.toBeNull();
  context.memory.positions = server.outside.positions;
  await Promise.all([completeRejoinWhenStreaming(context), completeRejoin(context)]);
  expect(context.nodeFile.get()).toMatchObject({
    membership: { divergence: null, fence: null, promotions: [promotion], slot_name: 'replica_2' },
    join_script: { finished: true },
  });
  expect(context.roles.view().gateShutBy).toBeNull();
  expect(context.memory.standingFaults.has('fence')).toBe(false);
  expect(context.memory.autoRejoin).toBeNull();
  expect(context.nodeFile.get().journal).toMatchObject([
    {
      type: 'rejoin_completed',
      node_id: 2,
      message:
        '"DC1 Primary" rejoined, and follows "Node 1" again. Any rows that were not replicated remain in its old data directory.',
      details: { bytes_past_fork: 5_632, fork_lsn: '0/3000000' },
    },
  ]);
  expect(context.nodeFile.get().journal[0]?.details).not.toHaveProperty('took_ms');
});

test.each([
  [0, /rejoined by itself in 60 s, and follows "Node 1" again\. Nothing was lost\.$/],
  [1, /Saved in a list: 1 new subscriber\.$/],
  [2, /Saved in a list: 2 new subscribers\.$/],
])('an old main that rejoined by itself says how many of its rows are in a list: %i', async (count, message) => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  world.found = Array<typeof foundRow>(count).fill(foundRow);
  await rejoinNode(context, { without_list: false });
  context.memory.isScriptRunning = false;
  await endRepair(old, 1);
  // The last write of node.json takes 10 ms.
  server.clock.pass(Date.parse(AT) + 59_990 - context.clock.nowMs());
  await completeRejoin(context);
  const event = context.nodeFile.get().journal.at(-1);
  expect(event?.message).toMatch(message);
  expect(event?.details).toMatchObject({ took_ms: 60_000, list_id: world.lists[0]?.id });
});

test('a fenced server that had nothing of its own says only that it follows again', async () => {
  await using old = await anOldMain({ divergence: null });
  await endRepair(old, 1);
  await completeRejoin(old.context);
  expect(old.context.nodeFile.get().journal).toMatchObject([{ details: { bytes_past_fork: null, fork_lsn: null } }]);
});

test('safety.md#fence: writes stay shut if this server was fenced again while its repair ended', async () => {
  await using old = await anOldMain();
  const { context } = old;
  await endRepair(old, null);
  context.roles.shutGate('fence');
  const { update } = context.nodeFile;
  context.nodeFile.update = async (change) => {
    await update(change);
    return update((file) => withMembership(file, (now) => ({ ...now, fence: supersededFence })));
  };
  await completeRejoin(context);
  expect(context.roles.view().gateShutBy).toBe('fence');
});

test('a server that leaves its cluster while its repair ends says nothing more', async () => {
  await using old = await anOldMain();
  const { context } = old;
  context.rows.listPromotions = async () => {
    await context.nodeFile.update((file) => ({ ...file, membership: null }));
    return [promotion];
  };
  await completeRejoin(context);
  expect(context.nodeFile.get()).toMatchObject({ membership: null, journal: [] });
});

const another = { ...promotion, promotion_id: 'a3f0c1de-0000-4000-8000-000000000003' };

test.each([
  ['it lacks one of them', [promotion, another], [promotion], false],
  ['it has one more', [promotion], [promotion, another], false],
  ['it has another one', [promotion, another], [promotion, { ...another, promotion_id: AT }], false],
  ['main has not said its list, and it has all that main had at the fork', null, [promotion], true],
  ['main has not said its list, and it lacks one', null, [], false],
])('safety.md#rejoin: data are main’s if they have exactly its promotions: %s', async (_, mains, held, areMains) => {
  await using old = await anOldMain();
  const { context } = old;
  const said = context.memory.mainsPromotions;
  context.memory.mainsPromotions = said && mains && { ...said, promotions: mains };
  context.rows.listPromotions = () => Promise.resolve(held);
  const ended = completeRejoin(context);
  if (areMains) await ended;
  else await expect(ended).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(context.nodeFile.get().membership?.divergence === null).toBe(areMains);
});

test.each([
  ['both were never promoted', { timeline: 1 }, { timeline: 1, forks: null }, true],
  ['this one left main’s timeline', { timeline: 1 }, { timeline: 2, forks: [] }, false],
  ['main has not said its timeline', { timeline: null }, { timeline: 1, forks: null }, false],
  ['only an earlier main has said its list', { nodeId: 3 }, { timeline: 1, forks: null }, false],
  ['main has not said anything', null, { timeline: 1, forks: null }, false],
])(
  'safety.md#rejoin: without promotions, PostgreSQL’s own histories decide: %s',
  async (_, changes, history, areMains) => {
    await using old = await anOldMain({ divergence: { ...divergence, main_promotion_ids: [] } });
    const { context } = old;
    const said = context.memory.mainsPromotions;
    context.memory.mainsPromotions = said && changes && { ...said, promotions: [], ...changes };
    context.replication.receivedHistory = () => Promise.resolve(history);
    const ended = completeRejoin(context);
    if (areMains) await ended;
    else await expect(ended).rejects.toMatchObject({ code: 'BLOCKED' });
    expect(context.nodeFile.get().membership?.divergence === null).toBe(areMains);
  },
);

test('safety.md#rejoin: WAL that arrives ends a repair only if rejoin.sh has run', async () => {
  await using old = await anOldMain({ fence: null });
  const { context, server } = old;
  const isRepaired = () => context.nodeFile.get().membership?.divergence === null;
  context.rows.listPromotions = () => Promise.resolve([promotion]);
  server.disk.receives();
  context.memory.positions = server.outside.positions;
  for (const join_script of [null, rejoinScriptOf({ script_path: '/scripts/setup_replica.sh' }), rejoinScriptOf()]) {
    expect(isRepaired()).toBe(false);
    await context.nodeFile.update((file) => ({ ...file, join_script }));
    await completeRejoinWhenStreaming(context);
  }
  expect(isRepaired()).toBe(true);
});

test('an old main that rejoined without a list names none', async () => {
  await using old = await anOldMain();
  await endRepair(old, 1);
  await completeRejoin(old.context);
  expect(old.context.nodeFile.get().journal).toMatchObject([{ details: { list_id: null } }]);
});

test.each([
  [true, 'yes'],
  [false, 'no'],
])('safety.md#rejoin: the repair keeps all old data only if the setting says so: %s', async (isOn, keeps) => {
  await using old = await anOldMain({ settings: { ...defaultClusterSettings, keep_old_data: isOn } });
  const writeScript = vi.spyOn(old.context.host, 'writeScript');
  await beginRejoin(old.context, 1);
  expect(writeScript.mock.lastCall?.[1]).toMatch(new RegExp(`^KEEP_OLD_DATA='?${keeps}'?$`, 'm'));
});

test('safety.md#rejoin: a server that was not compared with main yet is repaired only if the admin gives its rows up', async () => {
  const unproved = { since: AT, reason: 'It was not compared.', took_writes: false };
  await using old = await anOldMain({ divergence: null, unproved });
  await expect(rejoinNode(old.context, { without_list: false })).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
  await rejoinNode(old.context, { without_list: true });
  expect(old.world.scripts).toHaveLength(1);
});

test('safety.md#rejoin: a list does not count if the server has written more while it was made', async () => {
  await using old = await anOldMain();
  const { context } = old;
  const list = await keepLostRows(context, context.ending);
  const unproved = { since: AT, reason: 'It has written more.', took_writes: false };
  await changeMembership(context, (now) => ({ ...now, divergence: null, unproved }));
  context.memory.keepingRows = Promise.resolve(list);
  await expect(rejoinNode(context, { without_list: false })).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
});

test('safety.md#rejoin: an admin need not give up any rows of a server that has nothing of its own', async () => {
  await using old = await anOldMain({ divergence: null });
  await rejoinNode(old.context, { without_list: false });
  expect(old.world.scripts).toHaveLength(1);
});
