/** Main gives a member another name (docs/joining.md#names). */
import { evaluateNodes } from '@proxpanel/cluster/heartbeat/evaluate-nodes';
import { renameNode } from '@proxpanel/cluster/membership/rename-node';
import { expect, test } from 'vitest';
import { makeMembers, type Member } from '../support/members-in-memory.ts';

const makeThree = async () => (await makeMembers(3)) as [Member, Member, Member];
const nameIn = ({ store }: Member, id: number) => store.rows.nodes.find((node) => node.id === id)?.display_name;

test('main is called by its new name at once, and the event tells both names', async () => {
  const [main] = await makeThree();
  await renameNode(main.context, { nodeId: 1, name: 'Beirut DC1' }, 'admin');
  expect(main.membership().display_name).toBe('Beirut DC1');
  expect(main.membership().peers[0]?.display_name).toBe('Beirut DC1');
  expect(nameIn(main, 1)).toBe('Beirut DC1');
  expect(main.store.rows.events).toMatchObject([
    { type: 'node_renamed', node_id: 1, message: 'admin renamed "Node 1" to "Beirut DC1".' },
  ]);
});

test('the name of a secondary changes in the list of members, and main keeps its own', async () => {
  const [main] = await makeThree();
  const { display_name: own } = main.membership().peers[0] ?? {};
  await renameNode(main.context, { nodeId: 2, name: 'Tripoli' }, 'admin');
  expect(main.membership().peers.map((peer) => peer.display_name)).toEqual([own, 'Tripoli', 'Node 3']);
  expect(main.membership().display_name).toBe(own);
});

test('no two members have names that look the same, but a removed one gives its name free', async () => {
  const [main] = await makeThree();
  const rename = (nodeId: number, name: string) => renameNode(main.context, { nodeId, name }, 'admin');
  await expect(rename(2, 'NODE 3')).rejects.toMatchObject({ code: 'DUPLICATE', details: { field: 'display_name' } });
  await expect(rename(2, 'Node  3\u200f')).rejects.toMatchObject({ code: 'DUPLICATE' });
  await expect(rename(9, 'Tripoli')).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
  expect(main.store.rows.events).toEqual([]);
  await main.context.rows.patchNode(3, { removed_at: new Date().toISOString() });
  await rename(2, 'NODE 3');
  await expect(rename(3, 'Tripoli')).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
  await rename(2, 'Node 3');
  await rename(2, 'Node 3');
  expect(main.store.rows.events).toHaveLength(2);
});

test('a secondary refuses; and if it becomes main before it has heard its new name, it reads the name in its rows', async () => {
  const [main, second] = await makeThree();
  const rename = (member: Member) => renameNode(member.context, { nodeId: 2, name: 'Tripoli' }, 'admin');
  await expect(rename(second)).rejects.toMatchObject({ code: 'MAIN_IS_SECONDARY' });
  await rename(main);
  second.store.rows = structuredClone(main.store.rows);
  await second.becomeMain();
  expect(second.membership().display_name).not.toBe('Tripoli');
  await evaluateNodes(second.context);
  expect(second.membership().display_name).toBe('Tripoli');
});
