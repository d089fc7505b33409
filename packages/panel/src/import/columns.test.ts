import { expect, test } from 'vitest';
import { mapColumns } from './columns.ts';

test.each([
  [{ note_column: 'Remark' }, '"Remark" is neither a heading of the file nor a column number from 1 to 2.'],
  [{ note_column: '3' }, '"3" is neither a heading of the file nor a column number from 1 to 2.'],
  [{ username_column: '1', note_column: 'Name' }, '"Name" was chosen for both username and note.'],
])('the choice %j is refused with its cause', (choice, cause) => {
  expect(() => mapColumns(['Name', 'Town'], { dry_run: true, update: false, ...choice })).toThrow(cause);
});
