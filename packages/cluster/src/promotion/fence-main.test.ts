/** Tests when an admin's promotion goes on beside a main that may be alive (docs/safety.md#two-servers-alone). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { peerOf } from '../testing/node-file.ts';
import { aServerInMemory, type Member } from '../testing/server-in-memory.ts';
import { fenceMain } from './fence-main.ts';

const OPERATION = { from_node_id: 1 };

/** Creates node 2, a secondary of node 1. An admin promotes it. `isReadOnly`: what main's PostgreSQL says of itself. */
async function aSecondary(main: Partial<Member>, isReadOnly: boolean | null = false) {
  const replication = { upstreamInRecovery: () => isReadOnly };
  const server = await aServerInMemory({ node_id: 2, attached: { main_node_id: 1, term: 1 } }, { replication });
  Object.assign(server.members.get(1) ?? {}, main);
  const term = () => server.context.nodeFile.get().membership?.term;
  return { ...server, term, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

test('a main that answers is read-only first, and the new term is on disk before main hears of it', async () => {
  await using secondary = await aSecondary({ answers: { announce: () => ({ writes_shut: true }) } });
  await expect(fenceMain(secondary.context, OPERATION)).resolves.not.toHaveProperty('skipped');
  expect(secondary.calls).toEqual(['node.json', 'announce 1']);
  expect(secondary.term()).toBe(2);
});

test.each([
  ['it could not shut its writes', () => ({ writes_shut: false })],
  ['it refuses', () => Promise.reject(new Fault('STALE_TERM', 'Term 5 has begun.'))],
])('nobody is promoted beside a main that is alive: %s', async (_, announce) => {
  await using secondary = await aSecondary({ answers: { announce } });
  await expect(fenceMain(secondary.context, OPERATION)).rejects.toMatchObject({ code: 'BLOCKED' });
});

test('safety.md#standings: a main that has left the cluster keeps nobody from being promoted, unless its WAL still arrives', async () => {
  const announce = () => Promise.reject(new Fault('NOT_CONFIGURED', 'This server is in no cluster.'));
  await using secondary = await aSecondary({ answers: { announce } });
  await expect(fenceMain(secondary.context, OPERATION)).resolves.toMatchObject({ skipped: true });
  secondary.disk.receives();
  await expect(fenceMain(secondary.context, OPERATION)).rejects.toMatchObject({ code: 'BLOCKED' });
});

test('a main that has left the cluster and is read-only keeps nobody from being promoted, although its WAL still arrives', async () => {
  const announce = () => Promise.reject(new Fault('NOT_CONFIGURED', 'This server is in no cluster.'));
  await using secondary = await aSecondary({ answers: { announce } }, true);
  secondary.disk.receives();
  await expect(fenceMain(secondary.context, OPERATION)).resolves.toMatchObject({ skipped: true });
});

test('nobody is promoted beside a main whose panel is dead and whose WAL still arrives', async () => {
  await using secondary = await aSecondary({ askMs: Infinity });
  secondary.disk.receives();
  await expect(fenceMain(secondary.context, OPERATION)).rejects.toMatchObject({ code: 'BLOCKED' });
  // With the new term, the next probe of this server would make the healthy main read-only.
  expect(secondary.term()).toBe(1);
});

test('a main whose host is dead stops nothing, although its last WAL looks alive for some seconds', async () => {
  // No route leads to the dead host.
  await using secondary = await aSecondary({ askMs: 3_000 });
  const { clock, context, disk } = secondary;
  disk.receives();
  const fenced = fenceMain(context, OPERATION);
  await clock.runFor(10_500);
  disk.receives({ status: 'stopped' });
  await expect(fenced).resolves.toMatchObject({ skipped: true });
  expect(secondary.term()).toBe(2);
});

test.each([
  ['it has been removed from the list', { peers: [peerOf(2), peerOf(3)] }, 2],
  ['this server is main itself, after a restart in the middle', { main_node_id: 2 }, 1],
])('a main that is not there is not asked: %s', async (_, changes, term) => {
  await using server = await aServerInMemory({ node_id: 2, ...changes });
  await expect(fenceMain(server.context, OPERATION)).resolves.toMatchObject({ skipped: true });
  expect(server.calls.filter((call) => call.startsWith('announce'))).toEqual([]);
  expect(server.context.nodeFile.get().membership?.term).toBe(term);
});

test('an admin waits for the last WAL of a silent main no longer than the receiver’s time-out and a second', async () => {
  await using secondary = await aSecondary({ askMs: 0 });
  Object.assign(secondary.takesMs, { 'replication.positions': 0, 'replication.upstreamInRecovery': 0 });
  secondary.disk.receives();
  await expect(fenceMain(secondary.context, OPERATION)).rejects.toMatchObject({ code: 'BLOCKED' });
  // The new term is written and rolled back, in 10 ms each.
  expect(secondary.clock.steadyMs()).toBe(11_020);
});

test.each([
  ['main is silent, and the sender is read-only', null, true, '10.0.0.3', true],
  ['main is silent, and the sender takes writes', null, false, '10.0.0.3', false],
  ['main and the sender are silent', null, null, '10.0.0.3', false],
  ['main takes writes, and the sender is read-only', false, true, '10.0.0.3', false],
  ['main is silent, and PostgreSQL does not name the sender', null, true, null, false],
])('WAL comes from the main before the present one: %s', async (_, ofMain, ofSender, senderHost, goesOn) => {
  const upstreamInRecovery = ({ port }: { port: number }) => (port === 5433 ? ofSender : ofMain);
  await using secondary = await aServerInMemory({ node_id: 2 }, { replication: { upstreamInRecovery } });
  secondary.disk.receives({ senderHost, senderPort: 5433 });
  const fenced = fenceMain(secondary.context, OPERATION);
  if (goesOn) await expect(fenced).resolves.toMatchObject({ skipped: true });
  else await expect(fenced).rejects.toMatchObject({ code: 'BLOCKED' });
});

test('a sender whose port is not known is not asked: another PostgreSQL on its host may be read-only', async () => {
  const upstreamInRecovery = ({ host }: { host: string }) => (host === '10.0.0.3' ? true : null);
  await using secondary = await aServerInMemory({ node_id: 2 }, { replication: { upstreamInRecovery } });
  secondary.disk.receives({ senderHost: '10.0.0.3', senderPort: null });
  await expect(fenceMain(secondary.context, OPERATION)).rejects.toMatchObject({ code: 'BLOCKED' });
});
