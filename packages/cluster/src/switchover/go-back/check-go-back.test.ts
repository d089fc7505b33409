import { expect, test } from 'vitest';
import type { JoinScript } from '../../ports/node-file.ts';
import { aDivergedPair, type DivergedPair, patchMembership } from '../../testing/diverged-pair.ts';
import { peerOf, rejoinScriptOf } from '../../testing/node-file.ts';
import { AT, divergence } from '../../testing/old-main-in-memory.ts';
import { checkGoBack } from './check-go-back.ts';

async function codesOf({ main, list }: DivergedPair): Promise<string[]> {
  return (await checkGoBack(main.context, list.id, 'rania')).map(({ code }) => code);
}

test.each<[string, string, (pair: DivergedPair) => unknown]>([
  [
    'a third member is silent',
    'member_silent',
    ({ main }) => patchMembership(main, { peers: [1, 2, 3].map((id) => peerOf(id)) }),
  ],
  [
    'the rehearsal gets no answer',
    'member_silent',
    ({ main }) => Object.assign(main.members.get(2)?.answers ?? {}, { prepareGoBack: undefined }),
  ],
  ['the versions differ', 'versions_differ', ({ old }) => Object.assign(old.context.own, { version: '1.0.1' })],
  [
    'the list is of another fork',
    'not_diverged',
    ({ old }) => patchMembership(old, { divergence: { ...divergence, fork_lsn: '0/2000000' } }),
  ],
  [
    'the list is of a former member',
    'not_diverged',
    ({ main, list }) => main.context.lostRowFiles.finish({ ...list, node_id: 3 }),
  ],
  [
    'the old main wrote more',
    'not_diverged',
    ({ old }) => Object.assign(old.outside.positions, { replayLsn: 0x4000000n }),
  ],
  ['the old main receives WAL', 'rejoin_begun', ({ old }) => old.disk.receives()],
  ['rows were added to main', 'rows_added', ({ world, list }) => world.addedFrom.push(list.id)],
  ['a member has joined', 'members_changed', ({ world }) => world.nodes.pop()],
  ['a member has left', 'members_changed', ({ world }) => world.nodes.push({ id: 3, removed_at: null })],
  ['a member was replaced', 'members_changed', ({ world }) => world.nodes.splice(0, 1, { id: 3, removed_at: null })],
])('refuses to go back if %s', async (_, code, change) => {
  await using pair = await aDivergedPair();
  await change(pair);
  await expect(pair.begin()).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(await codesOf(pair)).toEqual([code]);
});

test('ignores members that left, and rows that were added, before this fork', async () => {
  await using pair = await aDivergedPair();
  pair.world.nodes.push({ id: 3, removed_at: AT });
  await pair.main.context.lostRowFiles.finish({ ...pair.list, id: 'earlier', fork_lsn: '0/1000000' });
  pair.world.addedFrom.push('earlier');
  expect(await codesOf(pair)).toEqual([]);
});

test.each([
  [[], false, true],
  [['preflight'], false, true],
  [['move_aside', 'failed'], false, true],
  [['preflight', 'failed'], false, false],
  [[], true, false],
] as const)('a rejoin script with the phases %j, finished %s, blocks: %s', async (names, finished, blocks) => {
  await using pair = await aDivergedPair();
  const phases: JoinScript['phases'] = names.map((phase) => ({ phase, state: 'completed', detail: '', at: AT }));
  await pair.old.context.nodeFile.update((file) => ({ ...file, join_script: rejoinScriptOf({ phases, finished }) }));
  expect((await codesOf(pair)).includes('rejoin_begun')).toBe(blocks);
});

test('only main goes back', async () => {
  await using pair = await aDivergedPair();
  await expect(checkGoBack(pair.old.context, pair.list.id, 'rania')).rejects.toMatchObject({ code: 'NOT_MAIN' });
});

test('a row that was already on main does not end going back', async () => {
  await using pair = await aDivergedPair();
  Object.assign(pair.main.context.addedRows, { list: () => [{ was_there: true }] });
  expect(await codesOf(pair)).toEqual([]);
});
