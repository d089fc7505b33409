/** Tests what happens when the database of a fenced server comes up writable (docs/safety.md#fence). */
import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { watchFence } from './fence-service.ts';

const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Superseded.', term: 2 } as const;

test.each([
  ['was promoted by hand remembers that it took writes', ['recovery', 'writable'], true],
  ['answered too late for a moment has no rows of its own by that', ['writable', 'down', 'writable'], false],
] as const)(
  'safety.md#promotions: an old main is shut when it is seen writable, and one that %s',
  async (_, states, isMarked) => {
    await using old = await aServerInMemory({ term: 2, main_node_id: 2, fence });
    const { context, outside, clock, calls } = old;
    const end = new AbortController();
    const [first, ...later] = states;
    outside.seeDatabase(first);
    const service = watchFence(context, end.signal);
    for (const state of later) outside.seeDatabase(state);
    await clock.runFor(1_000);
    expect(calls).toContain('replication.fence');
    // PostgreSQL's history may not show it: the new main may have left the same timeline at the same LSN.
    expect(context.nodeFile.get().membership?.unproved?.took_writes === true).toBe(isMarked);
    expect(context.nodeFile.get().journal).toMatchObject([{ type: 'main_fenced' }]);
    end.abort();
    await service;
  },
);
