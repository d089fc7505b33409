import { expect, test } from 'vitest';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { followStanding, peersOf, standingOf } from './membership.ts';

const fileWith = (membership: object | null, hasEnded = false): NodeFile =>
  ({
    membership: membership && { node_id: 2, main_node_id: 1, is_active: true, awaits_copy: false, ...membership },
    ended_membership: hasEnded ? {} : null,
  }) as NodeFile;

const member = fileWith({});
const joining = fileWith({ awaits_copy: true });
const disbanded = fileWith({ is_active: false, peers: [{ node_id: 1, address: 'main', postgres_port: 5432 }] }, true);
const removed = fileWith(null, true);

/** A boolean is an admin who turns RADIUS on or off. */
test.each<[string, (NodeFile | boolean)[], boolean]>([
  ['a removed member stops', [member, removed], false],
  ['a member that begins to leave stops', [member, fileWith({ is_active: false, is_leaving: true }, true)], false],
  ['the secondary of a disbanded cluster goes on', [member, disbanded], true],
  ['it stops when it leaves', [member, disbanded, removed], false],
  ['a main that disbands goes on', [member, fileWith({ is_active: false, main_node_id: 2 }, true)], true],
  ['a server that gives up its join goes on', [joining, removed], true],
  ['an update does not stop a server that left long ago', [removed], true],
  ["an admin's start lasts", [member, removed, true, removed, removed], true],
  ['a returning member waits for its copy', [member, removed, joining], false],
  ['a returning member starts again', [member, removed, joining, member], true],
  ["an admin's stop outlasts a removal and a join", [member, false, member, removed, member], false],
])('%s', (_name, steps, expected) => {
  let state: ReturnType<typeof followStanding> = { isOn: true, standing: 'none' };
  for (const step of steps) {
    state =
      typeof step === 'boolean'
        ? { ...state, isOn: step }
        : followStanding(state.standing, standingOf(step), state.isOn);
  }
  expect(state.isOn).toBe(expected);
});

test('the secondary of a disbanded cluster still sends accounting to its former main', () => {
  expect(peersOf(disbanded)).toEqual([{ host: 'main', port: 5432 }]);
});

test.each(['a,b', '/tmp', '@socket', 'a\nsslmode=disable', ''])('%j is no address for libpq', (address) => {
  expect(() => peersOf(fileWith({ peers: [{ node_id: 1, address, postgres_port: 5432 }] }))).toThrow(/no host/);
});
