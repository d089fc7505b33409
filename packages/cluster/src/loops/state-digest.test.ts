import { expect, test } from 'vitest';
import type { CopyWaits } from '../copy-wait/context.ts';
import { membershipOf } from '../testing/node-file.ts';
import { mainsPositions } from '../testing/seen-cluster.ts';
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

test('main tells at once when it goes on alone, but not each step of catching up', async () => {
  await using server = await aServerInMemory();
  const context = Object.assign(server.context, { redis: { view: () => ({ state: 'main', linkUp: null }) } });
  context.memory.positions = mainsPositions();
  const membership = membershipOf({ node_id: 1 });
  const digestIn = (state: CopyWaits['state']): string => {
    context.memory.copyWaits.state = state;
    return stateDigest(context, membership);
  };
  expect(digestIn('alone')).not.toBe(digestIn('safe'));
  expect(digestIn('alone')).toBe(digestIn('unproved'));
});

test.each([
  { has_backup_schedule: true },
  { has_local_backups: true },
  { has_https: true },
  { is_self_signed: true },
  { hooks: ['dns'] },
  { environment: { TZ: 'set' } },
  { switchover_obstacle: { sentence: 'The archiver hangs.' } },
])("the other server's set-up list learns of %j at once", async (change) => {
  await using server = await aServerInMemory({ node_id: 2 });
  const context = Object.assign(server.context, { redis: { view: () => ({ state: 'replica', linkUp: true }) } });
  const membership = membershipOf({ node_id: 2 });
  const digestWith = (facts: object): string => {
    Object.assign(context.memory, { parity: { keyed_by: 'key', environment: {}, ...facts } });
    return stateDigest(context, membership);
  };
  const before = digestWith({});
  expect(digestWith(change)).not.toBe(before);
  expect(digestWith({})).toBe(before);
});
