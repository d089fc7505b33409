/** Tests how the page and a download read a kept list. */
import type { LostRow, LostRowList, NumberedRow } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { LostRowFilesPort } from '../../ports/lost-row-ports.ts';
import { pageOfRows, readerOf, rowsOf } from './read-lost-rows.ts';

const lists = ['first', 'second'].map((id) => ({ id }) as LostRowList);
const rowOf = (number: number) =>
  ({ table: number % 2 === 0 ? 'nas' : 'users', by: String(number), number }) as NumberedRow;

/** Returns lists whose second one has the rows 0 to 9, in pieces of four. `read` has how many pieces were read. */
function keptLists() {
  const read: number[] = [];
  const rows = async function* (id: string) {
    for (const from of id === 'second' ? [0, 4, 8] : []) {
      read.push(from);
      const some = [0, 1, 2, 3].map((more) => rowOf(from + more)).filter(({ number }) => number < 10);
      yield some.map(({ number: _, ...row }) => row);
    }
  };
  const lostRowFiles = { list: () => lists, rows } as unknown as LostRowFilesPort;
  return { context: { lostRowFiles }, read };
}

test.each([
  [{ after: 0, limit: 3 }, [0, 1, 2], 3],
  [{ after: 3, limit: 3 }, [3, 4, 5], 6],
  [{ after: 0, limit: 4 }, [0, 1, 2, 3], 4],
  [{ after: 6, limit: 4 }, [6, 7, 8, 9], null],
  [{ after: 10, limit: 4 }, [], null],
  [{ after: 0, limit: 10 }, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], null],
  [{ after: 1, limit: 2, table: 'users' }, [3, 5], 3],
  [{ after: 3, limit: 2, table: 'users' }, [7, 9], null],
])('each row is on exactly one page: %o', async (asked, numbers, next) => {
  const page = await pageOfRows(keptLists().context, 'second', asked);
  expect(page).toEqual({ rows: numbers.map(rowOf), next });
});

test('a page reads no more of a long list than it shows', async () => {
  const { context, read } = keptLists();
  await pageOfRows(context, 'second', { after: 0, limit: 3 });
  expect(read).toEqual([0]);
});

test('a list that is not there is not found, and a download has the rows of one table', async () => {
  const { context } = keptLists();
  await expect(pageOfRows(context, 'third', { after: 0, limit: 3 })).rejects.toMatchObject({ code: 'NOT_FOUND' });
  const found: LostRow[] = [];
  for await (const rows of rowsOf(context, lists[1] as LostRowList, 'nas')) found.push(...rows);
  expect(found).toEqual([0, 2, 4, 6, 8].map(rowOf));
});

test('a list of a comparison is read from its own files', () => {
  const { lostRowFiles: comparedRowFiles } = keptLists().context;
  const context = { comparedRowFiles, lostRowFiles: {} as LostRowFilesPort };
  expect(readerOf(context, 'second')).toEqual({ isCompared: true, lostRowFiles: comparedRowFiles });
  expect(readerOf(context, 'third')).toEqual({ isCompared: false, lostRowFiles: {} });
});
