import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { expect, test } from 'vitest';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { membershipOf, peerOf, temporaryNodeFile } from '../testing/node-file.ts';
import { testClock } from '../testing/test-clock.ts';
import type { PeerAuthPort, VerifiedPeer } from '../ports/peer-ports.ts';
import { movingClock } from '../testing/moving-clock.ts';
import { waitForMemberList, withCurrentMemberList } from './hear-who-left.ts';

const peers = [peerOf(1), peerOf(2)];
const asMain = membershipOf({ node_id: 1, peers });
const asSecondary = membershipOf({ node_id: 2, peers });

test.each([
  ['a standalone server', null, {}, 0],
  ['main, which has read its rows or has no database', asMain, { rotationRead: true }, 0],
  ['main, whose database is starting', asMain, {}, 1_000],
  ['a secondary that main has answered', asSecondary, { mainAnswered: true }, 0],
  ['a secondary without main', asSecondary, { rotationRead: true, rowsRead: true }, 1_000],
  ['a secondary without main and without database', asSecondary, { rotationRead: true }, 10_000],
])('safety.md#leavers: others wait no longer than needed for %s', async (_who, membership, known, waitedMs) => {
  await using temporary = await temporaryNodeFile(membership);
  const memory = Object.assign(createClusterMemory(), { isListOld: true, ...known });
  let nowMs = 5_000;
  const sleep = (durationMs: number): Promise<void> => Promise.resolve(void (nowMs += durationMs));
  const clock = testClock({ steadyMs: () => nowMs, sleep });
  const context = { memory, clock, nodeFile: temporary.file } as unknown as ClusterContext;
  await waitForMemberList(context, new AbortController().signal);
  expect(memory.isListOld).toBe(false);
  expect(nowMs - 5_000).toBe(waitedMs);
});

test('safety.md#leavers: a panel that ends while it waits still trusts nobody', async () => {
  await using temporary = await temporaryNodeFile(asSecondary);
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const memory = Object.assign(createClusterMemory(), { isListOld: true });
  const end = new AbortController();
  const context = { memory, clock, nodeFile: temporary.file } as unknown as ClusterContext;
  const waited = waitForMemberList(context, end.signal);
  await clock.runFor(100);
  end.abort();
  await waited;
  expect([memory.isListOld, clock.steadyMs()]).toEqual([true, 100]);
});

test('safety.md#leavers: a call waits until this server knows who left, 15 s at most; a question for its status does not', async () => {
  const clock = movingClock({ bootId: 'boot', bootMs: 0, wallMs: 0 });
  const memory = Object.assign(createClusterMemory(), { isListOld: true });
  const caller = { nodeId: 2 } as VerifiedPeer;
  const asked: string[] = [];
  const auth = {
    verify: ({ path }: { path: string }) => Promise.resolve((asked.push(path), caller)),
  } as unknown as PeerAuthPort;
  await using temporary = await temporaryNodeFile(asMain);
  const { verify } = withCurrentMemberList(auth, { clock, memory, nodeFile: temporary.file });
  const call = (path: string) => verify({ token: '', method: 'GET', path, body: new Uint8Array(), remoteAddress: '' });
  const { path: status } = endpoints.peerStatus;
  expect(await call(status)).toBe(caller);
  const held = call('/held');
  await clock.runFor(14_000);
  expect(asked).toEqual([status]);
  memory.isListOld = false;
  expect(await held).toBe(caller);
  expect(asked).toEqual([status, '/held']);
  memory.isListOld = true;
  const beganMs = clock.steadyMs();
  await expect(call('/refused')).rejects.toMatchObject({ code: 'STARTING' });
  expect(clock.steadyMs() - beganMs).toBeLessThan(15_100);
  expect(asked).not.toContain('/refused');
});
