/** The admin's work on Recovery, by API. */
import { expect } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { JOURNALLED_TABLES, type AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/testbed/bench-report';
import { panelOf, waitUntilSettled } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readOperation } from '../support/promotions.ts';
import { Admin, type Expected } from './admin.ts';
import { mergeBooks, type Book } from './ledger.ts';
import { PATIENT, type Provider } from './provider.ts';
import { waitUntilProtected } from '../support/protection.ts';

const pathOf = (listId: string): string => `/api/cluster/lost-rows/${listId}`;

/** Makes `old` main again. Returns the id of the former main's list. */
export async function goBack({ pair }: Provider, old: TestServer, main: TestServer, listId: string): Promise<string> {
  const [panel, path] = [panelOf(pair, main), `${pathOf(listId)}/go-back`];
  await waitFor(() => panel.expectOk(panel.get<ReplyOf<'previewGoBack'>>(path)), {
    describe: 'going back to be offered',
    until: ({ reasons }) => reasons.length === 0,
    ...PATIENT,
  });
  const { operation_id: id } = await panel.expectOk(panel.post<ReplyOf<'goBack'>>(path, { confirm: old.name }));
  for (const server of [main, old]) {
    const { state, outcome } = await waitFor(() => readOperation(panelOf(pair, server), id), {
      describe: 'going back to end',
      until: (operation) => operation.state !== 'running',
      ...PATIENT,
    });
    expect(state, String(outcome)).toBe('completed');
  }
  return id;
}

/**
 * Adds all rows of the list, in the order of the page. The panel must ask exactly what the books show, and what `expected` names.
 */
export async function addRows(
  { pair, ledger, random }: Provider,
  main: TestServer,
  listId: string,
  books: Record<'base' | 'old' | 'main', Book>,
  expected: Expected = { questions: [], groups: {} },
): Promise<void> {
  const [panel, path] = [panelOf(pair, main), pathOf(listId)];
  const { book, questions } = mergeBooks(books, (offered) => random.pick(offered));
  const admin = new Admin(panel, path, ledger, { ...expected, questions: [...expected.questions, ...questions] });
  const readAdded = () => panel.expectOk(panel.get<ReplyOf<'addedRows'>>(`${path}/added`));
  for (const number of (await readAdded()).staff ?? []) await admin.answerRow(number);
  let [left, answered] = [await addAll(panel, path), admin.answers.length];
  for (const number of (await readAdded()).manual ?? []) await admin.answerRow(number);
  for (const table of JOURNALLED_TABLES) {
    // An answer frees the rows that have waited for it, and they may belong to this table's group.
    if (left.isWaiting && admin.answers.length > answered)
      [left, answered] = [await addAll(panel, path), admin.answers.length];
    const inConflict = await admin.answerGroup(
      table,
      left.duplicates.filter((each) => each.table === table),
    );
    for (const { number } of [...inConflict, ...left.questions.filter((each) => each.table === table)])
      await admin.answerRow(number);
  }
  admin.expectAllAsked();
  expect((await addAll(panel, path)).skipped).toEqual([]);
  expect(await panel.expectOk(panel.get(`${path}/open`))).toEqual({ tables: [] });
  say(`${main.name} has all rows. Answers: ${admin.answers.join(', ')}`);
  ledger.book = book;
  // An invoice that both servers have issued keeps the number of the server that stays.
  for (const { numbers } of ledger.invoices.values())
    for (const name of numbers.keys()) if (numbers.size > 1 && name !== main.name) numbers.delete(name);
}

async function addAll(panel: PanelClient, path: string) {
  const results: AddAllResult[] = [];
  for (let after: number | null = 0; after !== null;) {
    const result: AddAllResult = await panel.expectOk(
      panel.post<AddAllResult>(`${path}/add-all`, { with_changes: true, with_questions: true, after }),
    );
    results.push(result);
    after = result.next;
  }
  return {
    skipped: results.flatMap(({ skipped }) => skipped),
    questions: results.flatMap(({ questions = [] }) => questions),
    duplicates: results.flatMap(({ duplicates = [] }) => duplicates),
    isWaiting: results.some(({ waiting = 0 }) => waiting > 0),
  };
}

/** @param listId null: the old main rejoins by itself. */
export async function rejoin(provider: Provider, main: TestServer, listId: string | null): Promise<void> {
  const panel = panelOf(provider.pair, main);
  if (listId !== null) await panel.expectOk(panel.post(`${pathOf(listId)}/rejoin`, {}));
  await waitUntilSettled(provider.pair, PATIENT.deadlineMs);
  await panel.expectOk(panel.post('/api/cluster/failover/acknowledge', {}));
  await panel.expectOk(panel.delete('/api/cluster/hold'));
  await waitUntilRepaired(provider);
}

export async function waitUntilRepaired({ pair, isSync }: Provider): Promise<void> {
  await waitUntilProtected([pair.onePanel, pair.otherPanel], {
    code: isSync ? 'protected_sync' : 'protected',
    despiteWarnings: true,
    deadlineMs: 180_000,
    also: ({ conditions = [], cluster }) =>
      cluster?.settings.forward_writes === true && conditions.every(({ code }) => code !== 'rows_missing'),
  });
}
