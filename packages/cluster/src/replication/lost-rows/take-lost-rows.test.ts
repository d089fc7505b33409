/** Main, whose outside world is in memory, gets the rows of the old main, node 2. */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { FoundRow, LostRowList, MainsVersion } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { CompareOptions } from '../../ports/lost-row-ports.ts';
import { withMembership } from '../../state/membership.ts';
import { aServerInMemory } from '../../testing/server-in-memory.ts';
import { takeLostRows } from './take-lost-rows.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const row: FoundRow = {
  table: 'subscribers',
  act: 'created',
  at: null,
  by: null,
  old: { username: 'anna' },
  place: null,
  may_be_new: false,
};
const onlyThere: MainsVersion = { act: 'created', main: null, is_changed_on_main: false };
const list = { id, node_id: 2 } as LostRowList;
const caller = { nodeId: 2, usedPreviousSecret: false } as Parameters<typeof takeLostRows>[2];

async function aMain() {
  const server = await aServerInMemory();
  const asked: unknown[] = [];
  const kept = { lists: [] as LostRowList[], rows: [] as unknown[] };
  Object.assign(server.context, {
    seal: { prove: (_: string, secret: string) => `code of ${secret}, which is long` },
    lostRows: {
      compare: (rows: readonly FoundRow[], { nextXid, hide }: CompareOptions) => {
        asked.push([nextXid, hide('anna')]);
        const same = { ...onlyThere, main: row.old };
        return Promise.resolve(rows.flatMap(({ by }) => (by === 'late' ? [] : by === 'same' ? same : onlyThere)));
      },
    },
    lostRowFiles: {
      list: () => kept.lists,
      begin: () => Promise.resolve(void (kept.rows = [])),
      append: (_: string, rows: readonly unknown[]) => Promise.resolve(void kept.rows.push(...rows)),
      finish: (finished: LostRowList) => Promise.resolve(void kept.lists.push(finished)),
    },
  });
  const take = (changes: Partial<BodyOf<'takeLostRows'>>, by = caller) =>
    takeLostRows(
      server.context,
      { list_id: id, is_first: false, next_xid: 1, rows: [row], list: null, ...changes },
      by,
    );
  return { server, asked, kept, take, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

test('a list that begins anew after an interruption holds each row once', async () => {
  await using main = await aMain();
  await main.take({ is_first: true });
  await main.take({ is_first: true });
  await main.take({ rows: [], list });
  expect([main.kept.rows.length, main.kept.lists]).toMatchObject([1, [{ ...list, cluster_id: expect.any(String) }]]);
});

test('a complete list cannot be written over', async () => {
  await using main = await aMain();
  await main.take({ is_first: true, list });
  await expect(main.take({ is_first: true, rows: [] })).rejects.toMatchObject({ code: 'DUPLICATE' });
  expect(main.kept.rows).toHaveLength(1);
});

test('a server hands over only its own rows, and not with a secret that has been replaced', async () => {
  await using main = await aMain();
  for (const other of [{ node_id: 3 }, { id: 'a3f0c1de-0000-4000-8000-000000000008' }]) {
    await expect(main.take({ list: { ...list, ...other } })).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
  }
  const removedMember = { ...caller, usedPreviousSecret: true };
  await expect(main.take({ is_first: true }, removedMember)).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
  expect(main.kept).toEqual({ lists: [], rows: [] });
});

test('main keeps the rows that differ from its own, and answers for each one', async () => {
  await using main = await aMain();
  main.kept.lists.push({ ...list, id: 'a3f0c1de-0000-4000-8000-000000000008' });
  const rows = ['', 'same', 'late'].map((by) => ({ ...row, by }));
  const { versions } = await main.take({ is_first: true, next_xid: 5, rows });
  expect(versions).toEqual([onlyThere, { ...onlyThere, main: row.old }]);
  expect(main.kept.rows).toEqual([{ ...onlyThere, table: 'subscribers', at: null, by: '', old: row.old }]);
  expect(main.asked).toEqual([[5, 'code of anna']]);
  // The last part has no rows, so nothing has to be compared.
  expect(await main.take({ rows: [], list })).toEqual({ versions: [] });
  expect(main.asked).toHaveLength(1);
});

test('only main takes rows: another server could not say which of them are lost', async () => {
  await using main = await aMain();
  await main.server.context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, main_node_id: 3 })));
  await expect(main.take({ is_first: true })).rejects.toMatchObject({ code: 'NOT_MAIN' });
  expect(main.kept.rows).toEqual([]);
});
