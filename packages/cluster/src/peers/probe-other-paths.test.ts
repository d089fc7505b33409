/** What main learns from a secondary that answers only at another address (docs/safety.md#cut-off). */
import { expect, test } from 'vitest';
import { requireMembership } from '../state/membership.ts';
import { peerOf } from '../testing/node-file.ts';
import { WELL } from '../testing/seen-cluster.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { probeOtherPaths } from './probe-other-paths.ts';

const OTHER_URL = 'http://10.9.0.2';

async function probe(changes: object) {
  await using main = await aServerInMemory({ peers: [peerOf(1), peerOf(2)], member_urls: { 2: [OTHER_URL] } });
  const { context } = main;
  const reply = { node_id: 2, term: 1, main_node_id: 1, hold: null, last_failover: null, ...changes };
  Object.assign(main.members.get(2)?.answers ?? {}, { peerStatus: () => reply });
  await probeOtherPaths(context, requireMembership(context.nodeFile.get()), peerOf(2), context.ending);
  return context.memory.isolation.otherPaths.get(2);
}

test.each([
  [['promise_runs', 'no_witness'], true],
  [['hold'], true],
  [['operation_running'], false],
  [[], false],
])('a secondary with the blockers %j stays back: %s', async (codes, staysBack) => {
  const blocks = { ...WELL, automatic: codes.map((code) => ({ code, sentence: '' })) };
  expect(await probe({ blocks })).toMatchObject({ answered: [OTHER_URL], isUrgent: true, staysBack });
});

test('a server that is no secondary does not stay back', async () => {
  expect(await probe({})).toMatchObject({ answered: [OTHER_URL], staysBack: false });
});

test('the answer of another server counts for nothing', async () => {
  const blocks = { ...WELL, automatic: [{ code: 'hold', sentence: '' }] };
  expect(await probe({ node_id: 3, blocks })).toMatchObject({ answered: [], staysBack: false });
});
