import { expect, test } from 'vitest';
import type { VerifiedPeer } from '../ports/peer-ports.ts';
import { anOldMain } from '../testing/old-main-in-memory.ts';
import { keepLostRows } from './lost-rows/keep-lost-rows.ts';
import { acceptRejoin } from './rejoin-member.ts';

const main = { nodeId: 1, usedPreviousSecret: false } as VerifiedPeer;

test('safety.md#rejoin: only main may ask for a rejoin, and only with the current list', async () => {
  await using old = await anOldMain();
  const { context, world } = old;
  const id = String((await keepLostRows(context, context.ending))?.id);
  for (const caller of [
    { ...main, nodeId: 3 },
    { ...main, usedPreviousSecret: true },
  ]) {
    await expect(acceptRejoin(context, id, caller)).rejects.toMatchObject({ code: 'NOT_MAIN' });
  }
  await expect(acceptRejoin(context, 'an earlier list', main)).rejects.toThrow(/has changed since/);
  expect(world.scripts).toEqual([]);
  expect(await acceptRejoin(context, id, main)).toEqual({ script_command: null });
  expect(world.scripts).toEqual(['/scripts/rejoin.sh']);
});
