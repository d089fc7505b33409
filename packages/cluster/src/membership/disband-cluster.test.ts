/** Tests that main takes writes after it has disbanded its cluster (docs/joining.md#leaving). */
import { expect, test } from 'vitest';
import { gateCodesOfTick } from '../state/gate.ts';
import { peerOf } from '../testing/node-file.ts';
import { aServerWithRows } from '../testing/rows-in-memory.ts';
import { disbandCluster } from './disband-cluster.ts';

test.each(gateCodesOfTick)('a main whose gate is shut by "%s" takes writes after it has disbanded', async (code) => {
  const nothing = () => undefined;
  await using main = await aServerWithRows({}, { removeStandbySignal: nothing, setSynchronousNodes: nothing });
  const { context } = main;
  main.outside.seeDatabase('writable');
  context.roles.shutGate(code);
  await disbandCluster(context, 'admin');
  expect(context.roles.view()).toMatchObject({ configured: 'standalone', writesAllowed: true });
});

test.each([
  [[1], false],
  [[1, 2], true],
])('disbanding members %j mentions other servers: %s', async (ids, isMentioned) => {
  const nothing = () => undefined;
  const peers = ids.map((id) => peerOf(id));
  await using main = await aServerWithRows({ peers }, { removeStandbySignal: nothing, setSynchronousNodes: nothing });
  main.outside.seeDatabase('writable');
  const { sentence } = await disbandCluster(main.context, 'admin');
  expect(sentence.includes('other servers')).toBe(isMentioned);
});
