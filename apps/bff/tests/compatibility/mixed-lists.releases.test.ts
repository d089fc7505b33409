/** Lists of lost rows between this version and 2.1.0, whose lists lack the passwords of staff. */
import { expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { makePair, type Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { linesOf, listAfterReturn, loseWrites } from '../support/lost-writes.ts';
import { buildRelease, mainPathIn } from './releases.ts';

const LIMIT = { timeout: 900_000 };
const [FIRST, LOST, NEW] = ['the-first-password', 'the-lost-password', 'the-new-password'];
const OWNERS = `
  SELECT own.username, users.username AS reseller, (SELECT sum(amount_minor) FROM reseller_transactions WHERE reseller_id = users.id)
    FROM subscribers AS own JOIN users ON users.id = reseller_id`;

const makeMixedPair = async (older: 'one' | 'other'): Promise<Pair> =>
  makePair({ [older]: { bffMainPath: mainPathIn(await buildRelease('4f359799')) } });

async function sellTwins(panel: PanelClient): Promise<void> {
  for (const username of ['twin-1', 'twin-2'])
    await panel.expectOk(panel.post('/api/subscribers', { username, password: username }));
}

/** Loses the clerk's new password, the twins, and a new reseller with a subscriber and a payment. */
async function loseRows(pair: Pair) {
  const { one: old, other: main, onePanel: lost, otherPanel: panel } = pair;
  const own = { own_password: old.adminPassword };
  await lost.expectOk(lost.post('/api/people', { username: 'clerk', role: 'admin', password: FIRST, ...own }));
  await loseWrites(pair, old, main, async () => {
    await lost.expectOk(lost.patch('/api/people/clerk', { password: LOST, ...own }));
    const { id } = await lost.expectOk(
      lost.post<Reseller>('/api/resellers', { username: 'east', display_name: 'East', password: LOST }),
    );
    await lost.expectOk(lost.post('/api/subscribers', { username: 'anna', reseller_id: id }));
    await lost.expectOk(lost.post('/api/reseller-transactions', { reseller_id: id, amount_minor: 700, note: '' }));
    await sellTwins(lost);
  });
  const list = await listAfterReturn(pair, old, main);
  expect(list.gaps).toEqual([]);
  const path = `/api/cluster/lost-rows/${list.id}`;
  const { rows: staff } = await panel.expectOk(panel.get<ReplyOf<'lostRows'>>(`${path}/rows?table=users`));
  expect(staff.map((row) => row.old?.['username'])).toEqual(['east', 'clerk']);
  return { path, numbers: staff.map(({ number }) => number) };
}

async function acceptedPasswords({ other: main }: Pair, username: string): Promise<string[]> {
  const accepted = [];
  for (const password of [FIRST, LOST, NEW])
    if ((await main.panel().post('/api/auth/login', { username, password })).status === 200) accepted.push(password);
  return accepted;
}

test('adds a list of 2.1.0, and asks for the passwords that it lacks', LIMIT, async () => {
  await using pair = await makeMixedPair('one');
  const { one: old, other: main, otherPanel: panel } = pair;
  const { path, numbers } = await loseRows(pair);
  await sellTwins(panel);

  const missing = { missing_secrets: ['password_hash'] };
  for (const number of numbers) {
    const { options } = await panel.expectOk(
      panel.get<ReplyOf<'rowConflicts'>>(`${path}/conflicts?number=${String(number)}`),
    );
    expect(options?.add).toEqual({ obstacle: null, conflicts: [], taken: [], ...missing });
    expect(await panel.expectOk(panel.post(`${path}/added`, { number, with_new_key: true }))).toMatchObject(missing);
  }
  const { questions, duplicates = [] } = await panel.expectOk(
    panel.post<AddAllResult>(`${path}/add-all`, { with_changes: true, with_questions: true }),
  );
  expect([questions, duplicates.map(({ name }) => name)]).toEqual([[], ['twin-1', 'twin-2']]);
  const rows = duplicates.map(({ number, main_id }) => ({ number, main_id }));
  await panel.expectOk(panel.post(`${path}/duplicates`, { if_duplicate: 'already_there', rows }));
  expect(await panel.expectOk(panel.get(`${path}/open`))).toEqual({ tables: [] });
  expect(await linesOf(main, OWNERS)).toEqual(['anna east 700']);

  const needNewPassword = async (): Promise<string[]> =>
    (await panel.expectOk(panel.get<ReplyOf<'listPeople'>>('/api/people'))).people
      .filter((person) => person.needs_new_password === true)
      .map(({ username }) => username);
  expect(await needNewPassword()).toEqual(['clerk', 'east']);
  for (const name of ['clerk', 'east']) {
    expect(await acceptedPasswords(pair, name)).toEqual([]);
    await panel.expectOk(panel.patch(`/api/people/${name}`, { password: NEW, own_password: old.adminPassword }));
    expect(await acceptedPasswords(pair, name)).toEqual([NEW]);
  }
  expect(await needNewPassword()).toEqual([]);
});

test('a main of 2.1.0 adds a list of this version', LIMIT, async () => {
  await using pair = await makeMixedPair('other');
  const { other: main, otherPanel: panel } = pair;
  const { path, numbers } = await loseRows(pair);
  for (const number of numbers) await panel.expectOk(panel.post(`${path}/added`, { number, with_new_key: true }));
  expect(await panel.expectOk(panel.post(`${path}/add-all`, { with_changes: true }))).toMatchObject({
    added: { subscribers: 3, reseller_transactions: 1 },
    skipped: [],
  });
  expect(await linesOf(main, OWNERS)).toEqual(['anna east 700']);
  for (const name of ['clerk', 'east']) expect(await acceptedPasswords(pair, name)).toEqual([LOST]);
});
