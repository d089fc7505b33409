/** The admin's work on Recovery, by API. */
import { expect } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import {
  JOURNALLED_TABLES,
  nameOfRow,
  type AddAllResult,
  type NumberedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/testbed/bench-report';
import { panelOf, waitUntilSettled } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitForStatus } from '../support/panel-status.ts';
import { readOperation } from '../support/promotions.ts';
import { mergeBooks, type Book } from './ledger.ts';
import { PATIENT, type Provider } from './provider.ts';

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

/** Adds all rows of the list. The panel must ask about exactly those conflicts that the books show. */
export async function addRows(
  provider: Provider,
  main: TestServer,
  listId: string,
  books: Record<'base' | 'old' | 'main', Book>,
): Promise<void> {
  const { pair, ledger, random } = provider;
  const [panel, path] = [panelOf(pair, main), pathOf(listId)];
  const { book, conflicts } = mergeBooks(books, (offered) => random.pick(offered));
  const unasked = new Set(conflicts);
  await addAll(panel, path);
  for (const table of JOURNALLED_TABLES) {
    for (const row of await openRows(panel, path, table)) {
      const add = (body: object) =>
        panel.post<{ field?: string }>(`${path}/added`, { number: row.number, with_new_key: true, ...body });
      const isSecond = ledger.payments.get(Number(row.old?.['amount_minor']))?.count === 2;
      const same =
        (await add({})).body.field === 'if_duplicate' ? { if_duplicate: isSecond ? 'add' : 'already_there' } : {};
      const query = new URLSearchParams({ number: String(row.number), ...same });
      const asked = await panel.expectOk(panel.get<ReplyOf<'rowConflicts'>>(`${path}/conflicts?${query.toString()}`));
      const fields = asked.conflicts.map((each) =>
        each.old === null || each.main === null
          ? 'row'
          : 'expires_at' in each.old
            ? 'expires_at'
            : Object.keys(each.old).join(),
      );
      const expected = conflicts.find(
        ({ names }) => table === 'subscribers' && names.includes(nameOfRow(row.old ?? row.main) ?? ''),
      );
      expect(fields.toSorted(), JSON.stringify(row)).toEqual(Object.keys(expected?.choices ?? {}).sort());
      if (expected !== undefined) unasked.delete(expected);
      const keep = Object.fromEntries(
        asked.conflicts.map(({ id }, index) => [id, expected?.choices[fields[index] ?? '']]),
      );
      await panel.expectOk(add({ ...same, keep }));
    }
  }
  expect([...unasked]).toEqual([]);
  expect(await addAll(panel, path)).toEqual([]);
  say(
    `${main.name} has all rows. Choices: ${conflicts.flatMap(({ choices }) => Object.entries(choices).map((each) => each.join(' '))).join(', ')}`,
  );
  ledger.book = book;
  // An invoice that was repeated by key has the number of the server that stays.
  for (const { numbers } of ledger.invoices.values())
    for (const name of numbers.keys()) if (numbers.size > 1 && name !== main.name) numbers.delete(name);
}

async function addAll(panel: PanelClient, path: string): Promise<AddAllResult['skipped']> {
  const skipped = [];
  for (let after: number | null = 0; after !== null;) {
    const result: AddAllResult = await panel.expectOk(
      panel.post<AddAllResult>(`${path}/add-all`, { with_changes: true, after }),
    );
    skipped.push(...result.skipped);
    after = result.next;
  }
  return skipped;
}

async function openRows(panel: PanelClient, path: string, table: string): Promise<NumberedRow[]> {
  const { added } = await panel.expectOk(panel.get<ReplyOf<'addedRows'>>(`${path}/added`));
  const { rows, next } = await panel.expectOk(panel.get<ReplyOf<'lostRows'>>(`${path}/rows?table=${table}&limit=200`));
  expect(next).toBeNull();
  return rows.filter((row) => !added.some(({ number }) => number === row.number));
}

/** @param listId null: the old main rejoins by itself. */
export async function rejoin(provider: Provider, main: TestServer, listId: string | null): Promise<void> {
  const panel = panelOf(provider.pair, main);
  if (listId !== null) await panel.expectOk(panel.post(`${pathOf(listId)}/rejoin`, {}));
  await waitUntilSettled(provider.pair, PATIENT.deadlineMs);
  await panel.expectOk(panel.post('/api/cluster/failover/acknowledge', {}));
  await panel.expectOk(panel.delete('/api/cluster/hold'));
  await waitUntilProtected(provider);
}

export async function waitUntilProtected({ pair, isSync }: Provider): Promise<void> {
  for (const panel of pair.panels.values()) {
    await waitForStatus(
      panel,
      'a protected cluster without missing rows',
      ({ conditions = [], cluster }) =>
        cluster?.settings.forward_writes === true &&
        conditions.some(({ code }) => code === (isSync ? 'protected_sync' : 'protected')) &&
        conditions.every(({ code }) => code !== 'rows_missing'),
      180_000,
    );
  }
}
