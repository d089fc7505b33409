/** A list that is made again adds no row twice, and leaves none out. */
import { expect, test } from 'vitest';
import type { LostRowList, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { created } from '../../testing/main-with-lists.ts';
import { ANNA, aSplit, sold } from '../../testing/split-in-memory.ts';
import { giveUpRows } from './give-up-rows.ts';
import { readAddedRows } from './read-added-rows.ts';

const EARLY = '2040-01-01T10:00:00.000Z';
const LATE = '2040-01-01T11:00:00.000Z';
const anna = sold({}, { at: EARLY });
const noted = sold({ note: 'later' }, { at: LATE });

/** Adds the newest row of the first list, and returns the numbers that then count as added in the second. */
async function addedIn(first: StoredRow[], second: StoredRow[], heads: Partial<LostRowList>[] = []) {
  const split = await aSplit(first, { subscribers: first[0]?.act === 'changed' ? [ANNA] : [] }, heads[0]);
  await split.add(0);
  const { added } = await readAddedRows(split.context, split.receive(second, { uses_journal: true, ...heads[1] }));
  return added.map(({ number }) => number);
}

test.each<[string, Partial<LostRowList>, number[]]>([
  ['the same fork and a later end', { last_lsn: '0/3002000' }, [0]],
  ['an earlier fork and the same end', { fork_lsn: '0/2000000' }, [0]],
  ['another fork and another end', { fork_lsn: '0/2000000', last_lsn: '0/3002000' }, []],
])('an added row in a list with %s', async (_, head, numbers) => {
  expect(await addedIn([anna], [anna], [{}, head])).toEqual(numbers);
});

test.each<[string, Partial<LostRowList>[], number[]]>([
  ['both lists use the journal, so it is open again', [], []],
  ['the first list has no journal, so it stays added', [{ uses_journal: undefined }], [0]],
  ['the second list has no journal, so it stays added', [{}, { uses_journal: undefined }], [0]],
])('an added row was changed later, and %s', async (_, heads, numbers) => {
  expect(await addedIn([anna], [noted], heads)).toEqual(numbers);
});

test('an added row of a table without a journal stays added after a change', async () => {
  const row = (at: string) => created('notes', { id: '1', text: at }, { at });
  expect(await addedIn([anna, row(EARLY)], [row(LATE)])).toEqual([0]);
});

test('a change, a deletion or a row without a key is not taken for an added row', async () => {
  const changed = sold({ note: 'x' }, { act: 'changed', at: EARLY, main: ANNA, earlier: { note: '' } });
  expect(await addedIn([changed], [anna])).toEqual([]);
  expect(await addedIn([anna], [changed])).toEqual([]);
  expect(await addedIn([created('log', { text: 'one' })], [created('log', { text: 'other' })])).toEqual([]);
});

test('only the row that was given up stays so in the next list', async () => {
  const rows = [anna, sold({ id: '2', username: 'omar' })];
  const split = await aSplit(rows, {});
  await giveUpRows(split.context, split.id, { number: 0 }, 'rania');
  expect(await readAddedRows(split.context, split.receive(rows))).toMatchObject({ given_up: [0] });
});

test('a session from the first list gets what the second list knows of it', async () => {
  const session = (time: string) =>
    created('radacct', {
      radacctid: '3',
      acctuniqueid: 'u',
      username: 'anna',
      nasipaddress: '10.0.0.1',
      acctupdatetime: time,
    });
  const split = await aSplit([session(EARLY)], {});
  await split.addAll();
  await split.addAll({}, split.receive([session(LATE)]));
  expect(split.world.tables['radacct']).toMatchObject([{ acctupdatetime: LATE }]);
});
