/** What a secondary reads from main's record in the arbiter (docs/safety.md#fresh). */
import { expect, test } from 'vitest';
import { readArbiter } from '../lease/read-arbiter.ts';
import { requireMembership } from '../state/membership.ts';
import { arbiterWith, aSecondaryInMemory } from '../testing/secondary-in-memory.ts';
import { observeForDecision } from './observe-for-decision.ts';

test('safety.md#fresh: it tells its own acknowledged WAL from that of the other standbys', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside } = secondary;
  const acknowledged = [
    { nodeId: 3, lsn: 700n },
    { nodeId: 2, lsn: 900n },
    { nodeId: 4, lsn: 600n },
  ];
  const end = { nodeId: 1, timeline: 1, lsn: 1_000n, lsnAgeMs: 0, databaseState: 'writable', renewal: 1 } as const;
  outside.arbiter = arbiterWith({}, { end: { ...end, acknowledged } });
  await readArbiter(context, new AbortController().signal);
  const { arbiter } = observeForDecision(context, requireMembership(context.nodeFile.get()));
  expect(arbiter).toMatchObject({ acknowledgedLsn: 900n, acknowledgedByOthers: [acknowledged[0], acknowledged[2]] });
});
