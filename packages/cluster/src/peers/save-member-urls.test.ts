import { expect, test } from 'vitest';
import { requireMembership } from '../state/membership.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import type { PeersContext } from './context.ts';
import { saveMemberUrls } from './save-member-urls.ts';

const [USUAL, OTHER] = ['http://10.0.0.1', 'http://203.0.113.10'];

test('an address is forgotten only after main has answered without it for 10 min', async () => {
  await using secondary = await aSecondaryInMemory();
  const context = secondary.context as PeersContext;
  const savedAfter = async (minutes: number, urls: string[], lastFailedAtMs: number | null = null) => {
    secondary.outside.bootMs += minutes * 60_000;
    context.memory.probes.set(1, { lastFailedAtMs, reply: { isolation: { urls } } } as never);
    await saveMemberUrls(context, requireMembership(context.nodeFile.get()));
    return requireMembership(context.nodeFile.get()).member_urls?.[1];
  };
  expect(await savedAfter(0, [USUAL, OTHER])).toEqual([USUAL, OTHER]);
  expect(await savedAfter(1, [USUAL]), 'its cable is out').toEqual([USUAL, OTHER]);
  expect(await savedAfter(60, [USUAL], 1), 'main is silent').toEqual([USUAL, OTHER]);
  expect(await savedAfter(1, [USUAL])).toEqual([USUAL, OTHER]);
  expect(await savedAfter(9, [USUAL])).toEqual([USUAL, OTHER]);
  expect(await savedAfter(1, [USUAL])).toEqual([USUAL]);
});
