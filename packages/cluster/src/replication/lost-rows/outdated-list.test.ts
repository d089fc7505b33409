/** A server has diverged at 0/3000000, and then main is promoted again (docs/safety.md#rejoin). */
import type { Divergence } from '@proxpanel/contracts/cluster/role-change';
import { expect, test } from 'vitest';
import { observeReplication } from '../../observing/observe-replication.ts';
import { rememberMainsPromotions } from '../../observing/promotions.ts';
import { promotionOf } from '../../testing/follower-in-memory.ts';
import { rejoinScriptOf } from '../../testing/node-file.ts';
import { anOldMain, AT, divergence, promotion } from '../../testing/old-main-in-memory.ts';
import { autoRejoin } from '../auto-rejoin.ts';
import { rejoinNode } from '../rejoin-node.ts';
import { sayWhyOutdated, whyListIsOutdated } from './outdated-list.ts';

/** @param forks where main's newer promotions began. */
async function afterPromotions(forks: readonly string[], changes: Partial<Divergence> = {}, replayLsn = 0x300_1600n) {
  const old = await anOldMain({ divergence: { ...divergence, ...changes } });
  const { context, server } = old;
  server.outside.positions = { ...server.outside.positions, replayLsn, receiver: null };
  await observeReplication(context);
  const promotions = [promotion, ...forks.map((lsn, index) => promotionOf(3 + index, lsn))];
  rememberMainsPromotions(context, { nodeId: 1, term: 2, timeline: 3, forks: [], promotions, askedMs: 1 });
  return old;
}

test.each<[string, string[], Partial<Divergence>, string | null]>([
  ['began before its fork', ['0/2FFFFFF', '0/4000000'], {}, 'main_has_less'],
  ['began at its fork', ['0/3000000'], {}, null],
  ['began before its fork, and was known at the comparison', [], { fork_lsn: '0/3000100' }, null],
  ['began somewhere, and the fork is not known', ['0/2000000'], { fork_lsn: null }, null],
])('main has a promotion that %s', async (_, forks, changes, why) => {
  await using old = await afterPromotions(forks, changes);
  expect(whyListIsOutdated(old.context)).toBe(why);
});

test('nothing is concluded while main has not told its promotions', async () => {
  await using old = await afterPromotions(['0/2000000']);
  old.context.memory.mainsPromotions = null;
  expect(whyListIsOutdated(old.context)).toBeNull();
});

test.each([
  ['past_fork', 0x300_1600n, false],
  ['own_promotion_unrecorded', 0x300_1600n, true],
  ['own_promotion_unrecorded', 0x300_1700n, false],
] as const)(
  'safety.md#rejoin: it is compared again, and gets no list before: %s up to %s',
  async (code, lsn, tookWrites) => {
    await using old = await afterPromotions(['0/2000000'], { code }, lsn);
    await autoRejoin(old.context, old.context.ending);
    expect(old.context.nodeFile.get().membership).toMatchObject({
      divergence: null,
      unproved: { took_writes: tookWrites },
    });
    expect([old.world.lists, old.world.scripts]).toEqual([[], []]);
  },
);

const phases = (['stop', 'rewind'] as const).map((phase) => ({ phase, state: 'running' as const, detail: '', at: AT }));

test.each([
  ['no repair has begun', null, true],
  ['nobody has started its script', rejoinScriptOf(), true],
  ['an earlier repair has ended', rejoinScriptOf({ phases, finished: true }), true],
  ['a repair was interrupted', rejoinScriptOf({ phases }), false],
])(
  'safety.md#rejoin: whether an admin is asked before a repair with an old list, if %s',
  async (_, script, isAsked) => {
    await using old = await afterPromotions(['0/2000000']);
    const { context } = old;
    Object.assign(context, { own: { ...context.own, runScripts: false } });
    await context.nodeFile.update((file) => ({ ...file, join_script: script }));
    const answer = await rejoinNode(context, { without_list: false }).catch((error: unknown) => error);
    expect(answer).toMatchObject(isAsked ? { code: 'CONFIRMATION_NEEDED' } : { script_path: '/scripts/rejoin.sh' });
  },
);

test('the question before a repair says that main has changed', async () => {
  await using old = await afterPromotions(['0/2000000']);
  await expect(rejoinNode(old.context, { without_list: false })).rejects.toThrow('Main has changed since the last');
});

test('a server that has written more is not told that main has changed', () => {
  expect(sayWhyOutdated('wrote_more').sentence).toContain('since it took writes');
});
