import type { Duplicate } from '@proxpanel/contracts/cluster/lost-rows';
import { screen, waitFor, within } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { expect, test } from 'vitest';
import { LIST_PATH, mainWithRows, runResult } from '../testing/deciding-main.ts';
import { agoIso } from '../testing/node-fixtures.ts';
import { openPanel, server, serveInTests } from '../testing/panel.tsx';
import { press, stepLines } from '../testing/recovery-page.ts';

serveInTests();

const RECOVERY = '/settings/cluster/repair';

async function expectCard(title: string, place: string): Promise<void> {
  const heading = await screen.findByRole('heading', { name: title });
  expect(heading.nextElementSibling?.textContent).toBe(place);
}

const pair = (number: number, changes: Partial<Duplicate> = {}): Duplicate => ({
  ...{ number, table: 'subscribers', name: `c${String(number)}`, main_id: String(number + 100) },
  ...changes,
});
const invoicePair = (number: number): Duplicate =>
  pair(number, {
    table: 'invoices',
    money: { amount_minor: 2_500, old_id: String(number), old_at: agoIso(0), main_at: agoIso(0) },
  });

test('goes on to the next question, keeps its place, and asks for no new preview', async () => {
  const main = mainWithRows([{}, {}, {}]);
  const user = openPanel(RECOVERY);
  await expectCard('Subscriber: c0', '1 of 3');
  await press(user, 'Later');
  await expectCard('Subscriber: c1', '1 of 3 · 1 for later');
  await press(user, 'Add to main');
  await expectCard('Subscriber: c2', '2 of 3 · 1 for later');
  await press(user, 'Add to main');
  await expectCard('Subscriber: c0', '3 of 3 · 1 for later');
  expect(main.runs).toEqual([{ preview: true, with_changes: true, with_questions: true }]);
});

test('asks about staff first, and adds waiting rows without a click once their table is decided', async () => {
  const main = mainWithRows([{ table: 'users' }, {}, {}, {}, { table: 'invoices' }, { table: 'invoices' }]);
  main.run = ({ preview }) => {
    if (!preview) main.settle(1);
    const questions = [2, 3].filter(main.isOpen).map((number) => ({ number, table: 'subscribers' }));
    const duplicates = (questions.length === 0 ? [4, 5] : [4]).map(invoicePair);
    return runResult({ added: { subscribers: 1 }, questions, duplicates, waiting: 2 - duplicates.length });
  };
  const user = openPanel(RECOVERY);
  await expectCard('Panel account: c0', '1 of 1');
  expect([stepLines(), main.runs]).toEqual([['Panel accounts (not yet)', 'Add the missing rows (not yet)'], []]);
  await press(user, 'Add to main');
  await screen.findByText(/^1 of these rows seems to be on DC1 Primary already\./);
  await press(user, 'Add all');
  await expectCard('Subscriber: c2', '1 of 3');
  await press(user, 'Add to main');
  await expectCard('Subscriber: c3', '2 of 3');
  await press(user, 'Add to main');
  await expectCard('2 invoices may be duplicates', '3 of 3');
  expect(main.runs.map(({ preview }) => preview)).toEqual([true, undefined, undefined]);
  expect(screen.getByText('Sum on each server: €50.00')).toBeTruthy();
  expect(screen.getByRole('row', { name: /^c4/ }).textContent).toMatch(/€25\.00INV-000004.*INV-000104/);
  expect(screen.getByRole('button', { name: 'Paid twice' }).className).toBe(
    screen.getByRole('button', { name: 'Entered twice' }).className,
  );
  await press(user, 'Paid twice');
  await expect.poll(() => main.answers).toMatchObject([{ if_duplicate: 'add', rows: [{ number: 4 }, { number: 5 }] }]);
});

test('only previews the rows that waited, unless the admin has added many at once', async () => {
  const main = mainWithRows([{}, { table: 'invoices' }]);
  main.run = () =>
    runResult(
      main.isOpen(0) ? { questions: [{ number: 0, table: 'subscribers' }], waiting: 1 } : { added: { invoices: 1 } },
    );
  await press(openPanel(RECOVERY), 'Add to main');
  await screen.findByRole('button', { name: 'Add all' });
  expect(main.runs.map(({ preview }) => preview)).toEqual([true, true]);
});

test('answers a long group in parts, and leaves out a pair that repeats a row of main', async () => {
  const numbers = Array.from({ length: 2_501 }, (_, number) => number);
  const main = mainWithRows(numbers.map(() => ({})));
  const duplicates = numbers.map((number) => pair(number, number === 2_500 ? { main_id: '100' } : {}));
  main.run = () =>
    runResult(main.isOpen(0) ? { duplicates } : { questions: [{ number: 2_500, table: 'subscribers' }] });
  const user = openPanel(RECOVERY);
  const names = await screen.findByLabelText('Suspected duplicates');
  expect(names.querySelectorAll('li')).toHaveLength(500);
  await press(user, 'They are the same');
  await expectCard('Subscriber: c2500', '2 of 2');
  expect(main.answers.map(({ rows }) => rows.length)).toEqual([1_000, 1_000, 500]);
});

test('a row that a group’s answer skips becomes a question', async () => {
  const main = mainWithRows([{}, {}]);
  main.run = () => runResult({ duplicates: [pair(0), pair(1)] });
  server.use(
    http.post(`${LIST_PATH}/duplicates`, () => {
      main.settle(0);
      const questions = [{ number: 1, table: 'subscribers' }];
      return HttpResponse.json(runResult({ already_there: { subscribers: 1 }, skipped_count: 1, questions }));
    }),
  );
  await press(openPanel(RECOVERY), 'They are the same');
  await expectCard('Subscriber: c1', '2 of 2');
  expect([main.runs.length, screen.queryByText(/has decided|had decided/)]).toEqual([1, null]);
});

test('a group can be decided one by one, and put together again', async () => {
  const main = mainWithRows([{}, {}, {}]);
  main.run = () => runResult({ duplicates: [pair(0), pair(1), pair(2)] });
  const user = openPanel(RECOVERY);
  await press(user, 'Decide one by one');
  await expectCard('Subscriber: c0', '1 of 3');
  await press(user, 'Add to main');
  await expectCard('Subscriber: c1', '2 of 3');
  await press(user, 'Decide all together');
  await expectCard('2 subscribers are on both servers', '2 of 2');
});

test('Add all waits for no preview, says what is left, and counts from its own start', async () => {
  const main = mainWithRows([{}, {}, {}, {}]);
  main.settle(0);
  const end = Promise.withResolvers<undefined>();
  main.run = async ({ preview }) => {
    if (!preview) main.settle(1);
    await end.promise;
    return runResult();
  };
  const user = openPanel(RECOVERY);
  await screen.findByText('On DC1 Primary so far: 1. Left: 3.');
  await press(user, 'Add all');
  await screen.findByText('1 of 3');
  for (const number of [2, 3]) main.settle(number);
  end.resolve(undefined);
  await expect.poll(stepLines).toEqual(['Add the missing rows (done)']);
});

test('Give up the rest names renewals, later changes and sums', async () => {
  const main = mainWithRows([{}]);
  main.run = () => runResult({ added: { subscribers: 1 } });
  const none = { changed: 0, deleted: 0, renewed: 0, changed_later: 0, amount_minor: 0 };
  const row = { number: 0, act: 'created', name: 'c7', is_renewed: false };
  const tables = [
    { ...none, name: 'invoices', created: 1, amount_minor: 2_500, rows: [{ ...row, amount_minor: 2_500 }] },
    { ...none, name: 'subscribers', created: 120, renewed: 1, changed_later: 2, rows: [{ ...row, is_renewed: true }] },
  ];
  server.use(http.get(`${LIST_PATH}/open`, () => HttpResponse.json({ tables })));
  const user = openPanel(RECOVERY);
  const step = within(await screen.findByRole('region', { name: 'Recovery' }));
  await waitFor(() => expect(step.getByRole('button', { name: 'Give up the rest…' }).closest('[disabled]')).toBeNull());
  await user.click(step.getByRole('button', { name: 'Give up the rest…' }));
  const dialog = within(await screen.findByRole('dialog'));
  await dialog.findByText('Created: 120 · Changed after their creation: 2 · Renewed: 1');
  for (const text of ['c7 (renewed) · and 119 more', 'Created: 1 · Sum: €25.00', 'c7 (€25.00)'])
    expect(dialog.getByText(text)).toBeTruthy();
});

test('after a reload, the count of a long list follows the "Add all" that still runs', async () => {
  const main = mainWithRows(Array.from({ length: 2_001 }, () => ({})));
  // The preview waits for that call.
  main.run = () => Promise.withResolvers<never>().promise;
  main.settle(0);
  openPanel(RECOVERY);
  await screen.findByText(/so far: 1\. Left: 2,000\./);
  main.settle(1);
  await screen.findByText(/so far: 2\. Left: 1,999\./);
});
