import { expect, test } from 'vitest';
import { probePeers } from '../peers/probe-peers.ts';
import { ownReadiness } from '../readiness/read-readiness.ts';
import { fetchReadiness } from '../readiness/watch-readiness.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { faultOf } from './placement-loop.ts';

test.for<[string[], boolean]>([
  [['redis'], false],
  [['slots'], true],
  [['redis', 'slots'], true],
])('failed checks %j hold back a hand-over: %s', async ([names, holdsBack]) => {
  await using pair = await twoServersInMemory();
  const { context, members } = pair.main;
  context.memory.readiness.isWatched = true;
  const checks = names.map((name) => ({ name, ok: false, sentence: 'It fails.' }));
  for (const { answers } of members.values()) answers['readinessReport'] = () => ({ ...ownReadiness(context), checks });
  await probePeers(context, context.ending);
  await fetchReadiness(context, context.ending);
  expect(faultOf(context, 2) !== null).toBe(holdsBack);
});
