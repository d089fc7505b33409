import { expect, test } from 'vitest';
import { membershipOf } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { stateDigest } from './state-digest.ts';

test('a new count of missing rows in the headline is told at once, a new age is not', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const context = Object.assign(server.context, { redis: { view: () => ({ state: 'replica', linkUp: true }) } });
  const membership = membershipOf({ node_id: 2 });
  const digestWith = (params: Record<string, number>) => {
    Object.assign(context.memory.sharedVerdict, { headline: { code: 'diverged_here', level: 'act_now', params } });
    return stateDigest(context, membership);
  };
  const before = digestWith({ missing_rows: 6, age_ms: 1 });
  expect(digestWith({ missing_rows: 6, age_ms: 2 })).toBe(before);
  expect(digestWith({ missing_rows: 3, age_ms: 1 })).not.toBe(before);
});
