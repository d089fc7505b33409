import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { createTransitionReader } from './hook-transition.ts';

test('a main without a lease is fenced only if it has taken writes before', async () => {
  await using server = await aServerInMemory();
  const { roles } = server.context;
  const read = createTransitionReader(server.context);
  server.outside.database = { ...server.outside.database, lookedAtMs: server.context.clock.nowMs() };
  server.outside.seeDatabase('writable');
  roles.shutGate('lease');
  expect(read()).toBeNull();
  roles.openGate('lease');
  expect(read()?.role).toBe('main');
  roles.shutGate('handover');
  expect(read()).toBeNull();
  roles.shutGate('lease');
  expect(read()?.role).toBe('fenced');
});
