import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { expect, test } from 'vitest';
import { runFaults } from './simulate.ts';
import { configOf, createTranscript } from './write-transcript.ts';

type Plant = (context: ClusterContext, fail: () => Promise<never>) => unknown;

const inTick: Plant = ({ redis }, fail) => Object.assign(redis, { look: fail });

async function runWith(plant: Plant, error: Error): Promise<{ violation: string | null; transcript: string }> {
  const { lines, trace } = createTranscript(0);
  const config = configOf({ nodes: 2, hasArbiter: false, settings: {} });
  const world = await runFaults(1, { config, faults: [], peaceMs: 5_000 }, trace);
  for (const { panel } of world.servers) if (panel !== null) plant(panel.context, () => Promise.reject(error));
  await world.time.runUntil(20_000, () => world.violation !== null);
  return { violation: world.violation, transcript: lines.join('\n') };
}

test.each<[string, Plant]>([
  ['a tick', inTick],
  ['a call whose failures are expected', ({ peers }, fail) => Object.assign(peers, { call: fail })],
])('a ReferenceError in %s fails the run, and shows in the transcript', async (_, plant) => {
  const { violation, transcript } = await runWith(plant, new ReferenceError('planted is not defined'));
  expect(violation).toMatch(/has a defect .*ReferenceError: planted is not defined\n +at /);
  expect(transcript).toContain('DEFECT: ');
});

test('a lost connection in a tick does not fail the run', async () => {
  expect(await runWith(inTick, new Error('Connection is closed.'))).toMatchObject({ violation: null });
});
