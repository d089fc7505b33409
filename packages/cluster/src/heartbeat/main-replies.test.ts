/** Tests what a secondary does with main's replies to its heartbeats (docs/joining.md#after-the-join). */
import { Fault } from '@proxpanel/contracts/fault';
import type { HeartbeatBody, HeartbeatReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { peerOf, recordingLog } from '../testing/node-file.ts';
import { divergence } from '../testing/old-main-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { sendHeartbeat } from './send-heartbeat.ts';

/** Creates node 2. `config`: what its copy of main's database says of the cluster. */
async function aSecondary(changes: Partial<Membership> = {}, config: () => object | null = () => null) {
  const waitsFor: unknown[] = [];
  const setSynchronousNodes = (nodeIds: never) => void waitsFor.push(nodeIds);
  const other = { replication: { setSynchronousNodes }, rows: { readConfig: config } };
  const server = await aServerInMemory({ node_id: 2, ...changes }, other);
  const { context, outside, members } = server;
  const log = recordingLog();
  Object.assign(context, { log, redis: { stopFollowing: () => Promise.resolve() } });
  const sent: HeartbeatBody[] = [];
  const main = members.get(1) ?? expect.fail('There is no main.');
  const answer = (reply: () => Partial<HeartbeatReply>) => {
    main.answers['heartbeat'] = (body: HeartbeatBody) => (sent.push(body), { ...outside.heartbeat, ...reply() });
  };
  answer(() => ({}));
  const refuse = (fault: Error) =>
    answer(() => {
      throw fault;
    });
  const file = () => context.nodeFile.get();
  const change = (next: Partial<Pick<Membership, 'main_node_id' | 'term'>>) =>
    context.nodeFile.update((now) => withMembership(now, (known) => ({ ...known, ...next })));
  return {
    server,
    context,
    memory: context.memory,
    log,
    sent,
    main,
    answer,
    refuse,
    file,
    change,
    waitsFor,
    beat: (signal: AbortSignal = context.ending) => sendHeartbeat(context, signal),
  };
}

test('a secondary tells how far it is, and keeps what main has answered', async () => {
  const { server, context, memory, sent, beat, answer, file } = await aSecondary();
  await using _ = server;
  await beat();
  expect(sent[0]).toMatchObject({ receiver_streaming: false, receive_lsn: null, replay_lsn: null, cloning: false });
  server.disk.receives();
  memory.positions = { ...server.outside.positions, receiveLsn: 0x3000000n, replayLsn: 0x2000000n };
  const finished = { finished: false, phases: [{ phase: 'base_backup' }] };
  const peers = [peerOf(1), peerOf(2), peerOf(4)];
  answer(() => ({ peers, peers_tag: 'newer', clone: { phase: 'copies' } as never }));
  const get = () => ({ ...file(), join_script: finished as never });
  const before = server.outside.wallMs;
  await sendHeartbeat({ ...context, nodeFile: { ...context.nodeFile, get } }, context.ending);
  expect(sent[1]).toMatchObject({
    node_id: 2,
    receiver_streaming: true,
    receive_lsn: '0/3000000',
    replay_lsn: '0/2000000',
    cloning: true,
  });
  expect(memory).toMatchObject({
    mainAnswered: true,
    lastHeartbeatFailure: null,
    cloneOfThisServer: { phase: 'copies' },
  });
  expect(memory.lastHeartbeatSentOkAtMs).toBeGreaterThan(before);
  expect(memory.beats.get(1)).toHaveLength(2);
  expect(memory.peerContacts.get(1)?.heardMs).toBe(memory.beats.get(1)?.at(-1));
  expect(memory.mainsEnd?.history.at(-1)?.lsn).toBe(0x3000000n);
  expect(file().membership?.peers.map((peer) => peer.node_id)).toEqual([1, 2, 4]);
  // Main need not send the same list again.
  server.outside.seeDatabase('down');
  answer(() => ({}));
  server.calls.length = 0;
  await beat();
  await beat();
  expect(sent.slice(2)).toMatchObject([{ peers_tag: 'newer', receiver_streaming: null }, { peers_tag: 'newer' }]);
  expect(server.calls).toEqual(['heartbeat 1', 'heartbeat 1']);
});

test.each([
  ['main itself', { node_id: 1 }],
  ['a server whose cluster was disbanded', { is_active: false }],
  ['a server whose main is not in its list', { main_node_id: 9 }],
])('%s sends no heartbeat', async (_, changes) => {
  const { server, memory, beat } = await aSecondary(changes);
  await using _server = server;
  await beat();
  expect([server.calls, memory.lastHeartbeatFailure]).toEqual([[], null]);
});

test.each([
  ['another main has begun', { main_node_id: 3 }],
  ['another term has begun', { term: 2 }],
])('a reply that comes after %s changes nothing, and neither does a refusal', async (_, next) => {
  const refuse = () => {
    throw new Fault('NODE_REMOVED', 'It was removed.');
  };
  for (const reply of [() => ({ is_active: false }), refuse]) {
    const { server, main, memory, file, beat, answer, change } = await aSecondary({}, () => ({ is_active: false }));
    await using _server = server;
    main.askMs = 100;
    answer(reply);
    const beaten = beat();
    await change(next);
    await beaten;
    expect(file()).toMatchObject({ membership: { is_active: true, ...next }, ended_membership: null });
    expect([memory.lastHeartbeatSentOkAtMs, memory.mainAnswered]).toEqual([null, false]);
  }
});

test('main’s reply brings its newer term, and the end of the cluster', async () => {
  const { server, file, beat, answer } = await aSecondary();
  await using _ = server;
  answer(() => ({ term: 2 }));
  await beat();
  expect(file().membership).toMatchObject({ term: 2, main_node_id: 1 });
  answer(() => ({ term: 2, is_active: false }));
  await beat();
  expect(file().membership?.is_active).toBe(false);
  expect(file().ended_membership?.sentence).toMatch(/^The cluster was disbanded\./);
});

test('safety.md#signatures: a reply that brings a new secret may come from a removed server, so the rest of it does not count', async () => {
  const { server, context, file, beat, answer } = await aSecondary();
  await using _ = server;
  const open = () => Promise.reject(new Fault('SECRET_MISMATCH', 'It was sealed by somebody else.'));
  Object.assign(context, { seal: { open } });
  answer(() => ({ rotation: 'sealed', is_active: false, term: 9 }));
  await beat();
  expect(file().membership).toMatchObject({ is_active: true, term: 1 });
});

test('a server that main has removed leaves the cluster, and its commits wait for nobody', async () => {
  const { server, file, waitsFor, beat, refuse } = await aSecondary();
  await using _ = server;
  refuse(new Fault('BUSY', 'Main is busy.'));
  await beat();
  expect(file().membership).not.toBeNull();
  refuse(new Fault('NODE_REMOVED', 'It was removed.'));
  await beat();
  expect(file().membership).toBeNull();
  expect(file().ended_membership?.sentence).toMatch(/^Main has removed this server.*pg_promote/);
  expect(waitsFor).toEqual([[]]);
});

test('a main that is silent for a whole night is logged once, and each new reason again', async () => {
  const { server, memory, log, beat, refuse } = await aSecondary();
  await using _ = server;
  for (const reason of ['It is away.', 'It is away.', 'It is busy.']) {
    refuse(new Fault('BUSY', reason));
    await beat();
  }
  expect(log.lines.map(({ fields }) => fields)).toMatchObject([{ reason: 'It is away.' }, { reason: 'It is busy.' }]);
  expect(memory.lastHeartbeatFailure).toMatchObject({ sentence: 'It is busy.' });
  expect(memory.mainAnswered).toBe(false);
});

test('a heartbeat that this panel gives up itself is no failure of main', async () => {
  const { server, memory, main, beat } = await aSecondary();
  await using _ = server;
  main.askMs = Infinity;
  const end = new AbortController();
  const beaten = beat(end.signal);
  end.abort(new Error('The panel ends.'));
  await beaten;
  expect(memory.lastHeartbeatFailure).toBeNull();
});

test.each([
  ['main disbanded this cluster', 'recovery', { is_active: false }, null, false],
  ['main goes on', 'recovery', { is_active: true }, null, true],
  ['main has another cluster now', 'recovery', { cluster_id: 'other', is_active: true }, true, false],
  ['the old database of this server names another cluster', 'recovery', { cluster_id: 'other' }, false, true],
  [
    'the old database of this server has another cluster, and there was no script',
    'recovery',
    { cluster_id: 'o' },
    null,
    true,
  ],
  ['there is no row', 'recovery', null, true, true],
  ['the row is not a copy of main’s', 'writable', { is_active: false }, null, true],
] as const)('main refuses, and the copied database says that %s', async (_, state, row, isCloned, staysActive) => {
  const cluster = { id: '' };
  const config = () => (row === null ? null : { cluster_id: cluster.id, ...row });
  const { server, context, file, beat, refuse } = await aSecondary({}, config);
  await using _server = server;
  cluster.id = file().membership?.cluster_id ?? '';
  server.outside.seeDatabase(state);
  refuse(new Fault('BAD_TOKEN', 'Main does not know this server.'));
  if (isCloned !== null) {
    const get = context.nodeFile.get;
    const join_script = { finished: isCloned, phases: [] } as never;
    Object.assign(context, { nodeFile: { ...context.nodeFile, get: () => ({ ...get(), join_script }) } });
  }
  await beat();
  expect(file().membership?.is_active).toBe(staysActive);
});

test.each([
  ['WAL arrives', true, {}, 'https://10.0.0.1'],
  ['no WAL arrives', false, {}, peerOf(1).api_url],
  ['the row is from before its promotion', true, { role: 'secondary' }, peerOf(1).api_url],
  ['the row is of another server', true, { server_id: 'other' }, peerOf(1).api_url],
])('main does not answer, its row has another URL, and %s', async (_, isStreaming, changes, expected) => {
  const { server, context, memory, file, beat, refuse } = await aSecondary();
  await using _server = server;
  const mains = () => file().membership?.peers.find((peer) => peer.node_id === 1);
  const row = { ...mains(), id: 1, role: 'main', api_url: 'https://10.0.0.1', ...changes };
  Object.assign(context, { rows: { readConfig: async () => null, listNodes: async () => [row] } });
  if (isStreaming) server.disk.receives();
  memory.positions = server.outside.positions;
  refuse(new Fault('MAIN_UNREACHABLE', 'The connection was refused.'));
  await beat();
  expect(mains()?.api_url).toBe(expected);
});

test('a database that goes away while it is asked for the cluster is no reason to leave', async () => {
  let fault: Error = new Fault('DATABASE_DOWN', 'PostgreSQL is down.');
  const fail = () => {
    throw fault;
  };
  const { server, memory, file, beat, refuse } = await aSecondary({}, fail);
  await using _ = server;
  refuse(new Fault('BAD_TOKEN', 'Main does not know this server.'));
  await beat();
  expect(file().membership?.is_active).toBe(true);
  expect(memory.lastHeartbeatFailure).toMatchObject({ sentence: 'Main does not know this server.' });
  fault = new TypeError('A bug.');
  await expect(beat()).rejects.toThrow('A bug.');
});

test('only a heartbeat with newer fields is sent again without them, and only if main does not understand it', async () => {
  const { server, context, sent, file, beat, refuse } = await aSecondary();
  await using _ = server;
  refuse(new Fault('INVALID_REQUEST', 'Unrecognized key.'));
  await beat();
  expect(sent).toHaveLength(1);
  const { membership } = file();
  const diverged = { ...file(), membership: { ...membership, divergence: {} } };
  Object.assign(context, { nodeFile: { ...context.nodeFile, get: () => diverged } });
  Object.assign(context.memory, { autoRejoin: { state: 'lists' } });
  await beat();
  expect(sent.slice(1).map((body) => 'comes_back' in body)).toEqual([true, false]);
  refuse(new Fault('BUSY', 'Main is busy.'));
  await beat();
  expect(sent).toHaveLength(4);
});

test('an old main tells that it repairs itself, so that main’s page asks no admin for that', async () => {
  const { server, memory, sent, beat } = await aSecondary({ divergence });
  await using _ = server;
  await beat();
  memory.autoRejoin = { state: 'repairs', code: 'repairs', sentence: 'It rejoins.' };
  await beat();
  expect(sent.map((body) => body.comes_back)).toEqual([undefined, true]);
});

test.each([
  ['was disbanded', { is_active: false }],
  ['is another one', { cluster_id: 'a3f0c1de-0000-4000-8000-000000000009' }],
])('a reply is ignored if the cluster %s by the time it arrives', async (_what, changes) => {
  const { server, context, memory, main, beat } = await aSecondary();
  await using _ = server;
  main.answers['heartbeat'] = async () => {
    await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes })));
    return server.outside.heartbeat;
  };
  await beat();
  expect(memory).toMatchObject({ lastHeartbeatSentOkAtMs: null, lastHeartbeatFailure: null });
});

test('the search for a moved main ignores a database that is down, but not a bug', async () => {
  const { server, context, memory, refuse, beat } = await aSecondary();
  await using _ = server;
  server.disk.receives();
  memory.positions = server.outside.positions;
  refuse(new Fault('MAIN_TIMEOUT', 'No answer.'));
  Object.assign(context.rows, { listNodes: () => Promise.reject(new Fault('DATABASE_DOWN', 'It is down.')) });
  await expect(beat()).resolves.toBeUndefined();
  Object.assign(context.rows, { listNodes: () => Promise.reject(new TypeError('A bug.')) });
  await expect(beat()).rejects.toThrow('A bug.');
});
