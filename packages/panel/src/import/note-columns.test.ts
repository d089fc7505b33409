import { expect, test } from 'vitest';
import { readImportFile } from '../testing/import-file.ts';

const FILE =
  'user,Full name,Phone,"Street, town"\nanna,Anna Haddad,555 0100,"Mill 4, Tyre"\nomar, ,555 0101,NULL\nlina\n';
const notesOf = async (file: string, chosen: string): Promise<unknown[]> =>
  (await readImportFile(file, { note_column: chosen })).values.map(({ note }) => note);

test.each(['2,3,4', '4, 3, 2', 'full name,Phone,4'])('joins the columns %s into the note', async (chosen) => {
  expect(await notesOf(FILE, chosen)).toEqual([
    'Full name: Anna Haddad; Phone: 555 0100; Street, town: Mill 4, Tyre',
    'Phone: 555 0101',
    '',
  ]);
});

test('a heading with a comma is one column, which gets no label', async () => {
  expect((await notesOf(FILE, 'Street, town'))[0]).toBe('Mill 4, Tyre');
});

test('names the part of a list that is no column', async () => {
  await expect(notesOf(FILE, 'Phone,Fax')).rejects.toThrow('"Fax" is neither a heading');
});

test('two columns that were not chosen still raise the question', async () => {
  await expect(readImportFile('user,note,comment\na,b,c')).rejects.toMatchObject({
    question: { option: 'note_column' },
  });
});

test('warns of a damaged part, and refuses a joined note that is too long', async () => {
  const long = 'x'.repeat(600);
  const file = `user,Name,Phone\nanna,Anna,9.61E+11\nomar,${long},${long}`;
  expect(await readImportFile(file, { note_column: '2,3' })).toMatchObject({
    warnings: [{ row: 2, field: 'note' }],
    errors: [{ row: 3, field: 'note' }],
  });
});
