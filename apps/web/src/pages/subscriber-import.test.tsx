import { MAX_IMPORT_BYTES, type ImportLine, type ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import { screen, within } from '@testing-library/react';
import type { UserEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { beforeAll, beforeEach, expect, test } from 'vitest';
import { openPanel, server, serveInTests, signedInAs } from '../testing/panel.tsx';

type Query = Record<string, string>;

serveInTests();
beforeAll(() => import('./subscriber-import-page.tsx'));

const COUNTS = { rows: 2, added: 2, updated: 0, unchanged: 0, skipped: 0, invalid: 0, without_password: 0 };
const CHECKED: ImportReport = {
  type: 'report',
  outcome: 'checked',
  question: null,
  header_row: 1,
  columns: [
    { name: 'Login', field: 'username' },
    { name: 'Phone', field: null },
  ],
  counts: COUNTS,
  errors: [],
  preview: [],
};

let queries: Query[] = [];
let signals: AbortSignal[] = [];

beforeEach(() => {
  queries = [];
  signals = [];
  server.use(signedInAs('admin'));
});

/** A reply that ends with progress stays open. */
function replyWith(linesOf: (query: Query) => ImportLine[]): void {
  server.use(
    http.post('/api/subscribers/import', ({ request }) => {
      const query = Object.fromEntries(new URL(request.url).searchParams);
      queries.push(query);
      signals.push(request.signal);
      const lines = linesOf(query);
      const body = new ReadableStream({
        start(stream) {
          for (const line of lines) stream.enqueue(new TextEncoder().encode(`${JSON.stringify(line)}\n`));
          if (lines.at(-1)?.type !== 'progress') stream.close();
        },
      });
      return new HttpResponse(body);
    }),
  );
}

const csv = (): File => new File(['Login,Phone'], 'old.csv');
const button = (name: string): Promise<HTMLElement> => screen.findByRole('button', { name });

async function openWith(file: File): Promise<UserEvent> {
  const user = openPanel('/subscribers/import');
  await user.upload(await screen.findByLabelText('CSV file'), file);
  return user;
}

test('only Import saves, with the choices that were previewed', async () => {
  replyWith((query) => [query['dry_run'] === 'true' ? CHECKED : { ...CHECKED, outcome: 'imported' }]);
  const user = await openWith(csv());
  expect((await screen.findByText(/not stored/)).textContent).toContain('Phone');
  await user.selectOptions(screen.getByLabelText('Password'), 'Phone');
  await user.selectOptions(screen.getByLabelText('Note'), 'Phone');
  await user.click(screen.getByLabelText('Update existing subscribers'));
  await user.click(await button('Import'));
  await screen.findByText('The import is complete.');
  expect(queries.filter((query) => query['dry_run'] !== 'true')).toEqual([
    { password_column: '0', note_column: '2', update: 'true', dry_run: 'false' },
  ]);
});

test('an answer can be changed, and does not apply to the next file', async () => {
  const choices = [
    { value: 'dmy', example: '2027-04-03' },
    { value: 'mdy', example: '2027-03-04' },
  ];
  const question = { sentence: 'Which comes first?', option: 'date_order', choices } as const;
  replyWith((query) => ['date_order' in query ? CHECKED : { ...CHECKED, outcome: 'question', question }]);
  const user = await openWith(csv());
  await user.click(await screen.findByLabelText('Month first'));
  await button('Import');
  await user.click(screen.getByLabelText('Day first'));
  await expect.poll(() => queries.at(-1)).toEqual({ date_order: 'dmy', dry_run: 'true' });
  await user.upload(screen.getByLabelText('CSV file'), csv());
  await screen.findByText(/Answer the question/);
  expect(screen.queryByRole('radio', { checked: true })).toBeNull();
  expect(screen.queryByRole('button', { name: 'Import' })).toBeNull();
});

test('errors have their row, field and cause, and prevent the import', async () => {
  const errors: ImportReport['errors'] = [{ row: 7, field: 'service_name', sentence: 'No service <b>Gold</b>.' }];
  replyWith(() => [{ ...CHECKED, outcome: 'invalid', errors, counts: { ...COUNTS, invalid: 2 } }]);
  await openWith(csv());
  const cells = within(await screen.findByRole('region', { name: 'Errors' })).getAllByRole('cell');
  expect(cells.map((cell) => cell.textContent)).toEqual(['7', 'Service', 'No service <b>Gold</b>.']);
  screen.getByText('Only the first errors are listed.');
  expect(screen.queryByRole('button', { name: 'Import' })).toBeNull();
});

test('suspicious values can be accepted, and then are warnings beside the counts', async () => {
  const found = { row: 2, field: 'expires_at', sentence: 'A Hijri year.' } as const;
  const counts = { ...COUNTS, suspicious: 2, expired: 2, inactive: 1, without_service: 2 };
  replyWith((query) => [
    query['accept_suspicious'] === 'true'
      ? { ...CHECKED, counts, warnings: [{ ...found, more_rows: 1 }] }
      : { ...CHECKED, counts, outcome: 'invalid', errors: [{ ...found, suspicious: true }] },
  ]);
  const user = await openWith(csv());
  await user.click(await screen.findByLabelText('Accept suspicious values'));
  await button('Import');
  expect(screen.getByText('A Hijri year.').textContent).toBe('Row 2 and 1 more · Expires: A Hijri year.');
  screen.getByText('New or changed subscribers who have expired: 2');
  screen.getByText('New or changed subscribers who are not active: 1');
  screen.getByText(/without a service, who get no speed limit.*: 2$/);
});

test("an older main's report offers no option that it would refuse", async () => {
  replyWith(() => [CHECKED]);
  await openWith(csv());
  await button('Import');
  expect(screen.queryByLabelText('Accept suspicious values')).toBeNull();
});

const SHORTENING: ImportReport = {
  ...CHECKED,
  counts: { ...COUNTS, added: 0, updated: 4, shortened: 3, shortened_unchecked: 3 },
  changes: { service_name: 4, expires_at: 3 },
  shortened: [{ row: 2, username: 'omar', from: null, to: '2027-01-31T12:00:00.000Z' }],
};
const HARMLESS: ImportReport = { ...CHECKED, counts: { ...COUNTS, shortened: 0, shortened_unchecked: 0 }, changes: {} };
const imports = (): Query[] => queries.filter((query) => query['dry_run'] === 'false');

test.each([
  ['Keep the longer expiries', 'true'],
  ['Shorten them', 'false'],
])('a file that shortens expiries is imported only after the answer "%s"', async (answer, value) => {
  replyWith((query) => [query['keep_longer_expiries'] === 'true' ? HARMLESS : SHORTENING]);
  const user = await openWith(csv());
  await screen.findByText('4 get another service. 3 get another expiry.');
  const named = within(screen.getByText(/3 subscribers lose time/).parentElement ?? document.body).getAllByRole(
    'listitem',
  );
  expect(named.map((item) => item.textContent)).toEqual([
    expect.stringMatching(/^omar: .* instead of never$/),
    'and 2 more',
  ]);
  await user.click(await button('Import'));
  expect(imports()).toEqual([]);
  expect(screen.queryByText(/Ready to import/)).toBeNull();
  await user.click(screen.getByLabelText(answer));
  await user.click(await button('Import'));
  await expect.poll(imports).toEqual([{ keep_longer_expiries: value, dry_run: 'false' }]);
});

test('an import shortens no expiry if its preview has shortened none', async () => {
  replyWith(() => [HARMLESS]);
  const user = await openWith(csv());
  await user.click(await button('Import'));
  await expect.poll(imports).toEqual([{ keep_longer_expiries: 'true', dry_run: 'false' }]);
});

test('an edited export names what is kept, asks nothing, and can overwrite it', async () => {
  replyWith(() => [
    {
      ...SHORTENING,
      columns: [...CHECKED.columns, { name: 'exported_at', field: null, is_export_time: true }],
      counts: { ...SHORTENING.counts, shortened_unchecked: 0, newer_kept: 1 },
      newer_kept: [{ row: 3, username: 'lina', fields: ['expires_at', 'note'] }],
    },
  ]);
  const user = await openWith(csv());
  expect((await screen.findByText('lina')).parentElement?.textContent).toBe('lina: Expires · Note');
  expect(screen.getByText(/not stored/).textContent).not.toContain('exported_at');
  expect(screen.queryByLabelText('Shorten them')).toBeNull();
  await user.click(screen.getByLabelText('Overwrite changes made since the export'));
  await expect.poll(() => queries.at(-1)).toEqual({ ignore_exported_at: 'true', dry_run: 'true' });
});

test('the note takes several columns, and gives one up to another field', async () => {
  replyWith(() => [{ ...HARMLESS, columns: [...CHECKED.columns, { name: 'Street', field: null }] }]);
  const user = await openWith(csv());
  await user.click(await screen.findByRole('checkbox', { name: 'Phone' }));
  await user.click(screen.getByRole('checkbox', { name: 'Street' }));
  await expect.poll(() => queries.at(-1)).toEqual({ note_column: '2,3', dry_run: 'true' });
  await user.selectOptions(screen.getByLabelText('Password'), 'Phone');
  await expect.poll(() => queries.at(-1)).toEqual({ note_column: '3', password_column: '2', dry_run: 'true' });
});

test('a running import shows its progress, and Cancel ends its request', async () => {
  replyWith((query) => [
    query['dry_run'] === 'true' ? CHECKED : { type: 'progress', phase: 'saving', done: 1, total: 2 },
  ]);
  const user = await openWith(csv());
  await user.click(await button('Import'));
  await screen.findByText('Saving: 1 of 2');
  await user.click(await button('Cancel'));
  await screen.findByText(/Ready to import/);
  expect(signals[1]?.aborted).toBe(true);
});

test.each<[string, ImportLine[]]>([
  ['The server ended its reply too early.', []],
  ['Saved or not.', [{ type: 'fault', code: 'OUTCOME_UNKNOWN', error: 'Saved or not.' }]],
  ['The database is away.', [{ type: 'fault', code: 'DATABASE_DOWN', error: 'The database is away.' }]],
])('after "%s" a new check says what was saved', async (sentence, lines) => {
  replyWith((query) => (query['dry_run'] === 'true' ? [CHECKED] : lines));
  const user = await openWith(csv());
  await user.click(await button('Import'));
  await screen.findByText(sentence);
  expect(screen.queryByText(/Nothing was saved/)).toBeNull();
  replyWith(() => [{ ...CHECKED, counts: { ...COUNTS, added: 0, unchanged: 2 } }]);
  await user.click(await button('Check again'));
  await screen.findByText(/Nothing to import/);
  expect(screen.queryByRole('button', { name: 'Import' })).toBeNull();
});

test('a file that is too large is not sent', async () => {
  replyWith(() => [CHECKED]);
  await openWith(Object.defineProperty(csv(), 'size', { value: MAX_IMPORT_BYTES + 1 }));
  await screen.findByText(/The file is larger than/);
  expect(queries).toEqual([]);
});

test('a viewer cannot choose a file', async () => {
  server.use(signedInAs('viewer'));
  openPanel('/subscribers/import');
  expect(await button('Choose a CSV file')).toHaveProperty('disabled', true);
});
