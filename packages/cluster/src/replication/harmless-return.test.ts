/** An old main without an arbiter asks main before it rejoins by itself (docs/safety.md#rejoin). */
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { VerifiedPeer } from '../ports/peer-ports.ts';
import { withMembership } from '../state/membership.ts';
import { AT, anOldMain, divergence, foundRow, promotion } from '../testing/old-main-in-memory.ts';
import { statusOfMain } from '../testing/secondary-in-memory.ts';
import { autoRejoin } from './auto-rejoin.ts';
import { acceptMerge } from './lost-rows/merge-harmless-list.ts';

const noLimit = new AbortController().signal;
const merged: AddAllResult = { added: {}, renumbered: 0, without_secret: 0, skipped_count: 0, skipped: [], next: null };

/** Main has answered the last probe as it should. `says` changes its next replies. */
async function withoutArbiter(tables: readonly string[] = []) {
  const old = await anOldMain();
  const { context, server, world } = old;
  server.outside.arbiter = null;
  world.found = tables.map((table) => ({ ...foundRow, table }));
  const reply = { ...statusOfMain, term: 2, promotions: [promotion], timeline: 2 };
  context.memory.probes.set(1, { lastGoodAtMs: 0, lastFailedAtMs: null, lastFailure: null, reply });
  const answers = server.members.get(1)?.answers ?? {};
  const says = (changes: Partial<PeerStatusReply>) => void (answers['peerStatus'] = () => ({ ...reply, ...changes }));
  says({});
  const rounds = async () => {
    for (let round = 0; round < 3; round += 1) await autoRejoin(context, noLimit);
    return [context.memory.autoRejoin?.code, world.scripts.length];
  };
  return { ...old, answers, says, rounds };
}

test('with an empty list it rejoins', async () => {
  await using old = await withoutArbiter();
  expect(await old.rounds()).toEqual(['repairs', 1]);
});

test('the number of its sessions does not keep it waiting', async () => {
  await using old = await withoutArbiter(Array.from({ length: 10_001 }, () => 'radacct'));
  old.answers['mergeLostRows'] = () => merged;
  expect(await old.rounds()).toEqual(['repairs', 1]);
});

test.each([{ accountingLeftOut: 1 }, { isStartRemoved: true }, { unreadable: 'no segment' }])(
  'with the gap %o it waits',
  async (gap) => {
    await using old = await withoutArbiter();
    old.world.missing = { ...old.world.missing, ...gap };
    expect(await old.rounds()).toEqual(['list_incomplete', 0]);
  },
);

test.each([
  ['has shut its writes', { gate_open: false }, 'main_unsure'],
  ['is in recovery', { database_state: 'recovery' }, 'main_unsure'],
  ['is a secondary', { effective_role: 'secondary' }, 'main_unsure'],
  ['was set back to an older term', { term: 1 }, 'main_unsure'],
  [
    'tells of a pause',
    { hold: { set_at: AT, until: '2100-01-01T00:00:00.000Z', actor: 'admin', reason: 'I look.' } },
    'held',
  ],
] as const)('it waits if main %s since its last reply', async (_, changes, code) => {
  await using old = await withoutArbiter();
  old.says(changes);
  expect(await old.rounds()).toEqual([code, 0]);
});

test('it waits if main has fallen silent', async () => {
  await using old = await withoutArbiter();
  delete old.answers['peerStatus'];
  expect(await old.rounds()).toEqual(['main_unsure', 0]);
});

test('it waits for a main of its own term', async () => {
  await using old = await withoutArbiter();
  const sameTerm = { ...divergence, own_term: 2 };
  await old.context.nodeFile.update((file) =>
    withMembership(file, (now) => ({ ...now, divergence: sameTerm }) as typeof now),
  );
  expect(await old.rounds()).toEqual(['main_unsure', 0]);
});

test.each([
  ['has written more', { divergence: { ...divergence, own_last_lsn: '0/3002000' } }],
  ['has no divergence any more', { divergence: null }],
])('it does not rejoin if it %s when main’s confirmation arrives', async (_, changes) => {
  await using old = await withoutArbiter();
  const { context, answers, world } = old;
  const reply = answers['peerStatus']?.();
  answers['peerStatus'] = async () => {
    await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes }) as typeof now));
    return reply;
  };
  await autoRejoin(context, noLimit);
  expect(world.scripts).toEqual([]);
});

test.each(['radacct', 'sign_ins'])('its rows of %s are merged again for the main of a later term', async (table) => {
  await using old = await withoutArbiter([table]);
  const { context, world } = old;
  let merges = 0;
  old.answers['mergeLostRows'] = () => ((merges += 1), merged);
  await autoRejoin(context, noLimit);
  Object.assign(context.memory.merged ?? {}, { term: 1 });
  await autoRejoin(context, noLimit);
  expect([merges, world.scripts]).toEqual([2, []]);
});

test('a long list is merged to its end first', async () => {
  await using old = await withoutArbiter(['radacct', 'fup_counters']);
  const asked: number[] = [];
  old.answers['mergeLostRows'] = ({ after }: { after: number }) => {
    asked.push(after);
    return { ...merged, next: after === 0 ? 4 : null };
  };
  expect([await old.rounds(), asked]).toEqual([
    ['repairs', 1],
    [0, 4],
  ]);
});

test('it waits for an admin if main refuses a row, and says why if main cannot merge', async () => {
  await using old = await withoutArbiter(['radacct']);
  old.answers['mergeLostRows'] = () => Promise.reject(new Fault('BAD_REPLY', 'An older panel.'));
  await expect(old.rounds()).rejects.toThrow('An older panel.');
  expect(old.context.memory.autoRejoin).toMatchObject({ state: 'waits', code: 'not_merged' });
  const skipped = [{ number: 0, table: 'radacct', name: null, reason: { code: 'DUPLICATE', sentence: 'No.' } }];
  old.answers['mergeLostRows'] = () => ({ ...merged, skipped, skipped_count: 1 });
  expect(await old.rounds()).toEqual(['row_refused', 0]);
});

test('main merges only a harmless list, and only for its owner', async () => {
  await using old = await withoutArbiter(['radacct', 'subscribers']);
  const { context, world } = old;
  expect(await old.rounds()).toEqual(['no_arbiter', 0]);
  const askAs = (nodeId: number) =>
    acceptMerge(context, { list_id: world.lists[0]?.id ?? '', after: 0 }, {
      nodeId,
      usedPreviousSecret: false,
    } as VerifiedPeer);
  await expect(askAs(2)).rejects.toMatchObject({ code: 'NOT_MAIN' });
  const get = () => withMembership(file, (now) => ({ ...now, main_node_id: 2 }));
  const file = context.nodeFile.get();
  Object.assign(context, { nodeFile: { get } });
  await expect(askAs(3)).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
  await expect(askAs(2)).rejects.toMatchObject({ code: 'BLOCKED' });
});
