import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { withDisbandedCluster, withoutCluster } from './begin-and-end.ts';
import { withMainsAccounts } from './member-keys.ts';

test.each([
  ['removal', withoutCluster],
  ['disbanding', withDisbandedCluster],
])('a %s ends the note about the join', async (_, end) => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { nodeFile, clock } = server.context;
  const joined = withMainsAccounts(nodeFile.get(), clock.nowMs());
  expect(joined.accounts_from_main_since).not.toBeNull();
  expect(end(joined, clock.nowMs(), 'Ended.').accounts_from_main_since).toBeNull();
});
