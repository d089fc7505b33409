/** The admin who answers Recovery's questions. One that the test has not foreseen fails it. */
import { expect } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow, type AddAllResult, type Duplicate, type RowConflict } from '@proxpanel/contracts/cluster/lost-rows';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { Ledger, Question } from './ledger.ts';

export interface Expected {
  readonly questions: readonly Question[];
  /** What both sides have entered, by table: each name, or each party and amount. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
}

function fieldOf(table: string, { old, main }: RowConflict): string {
  if (table === 'users' || old === null || main === null) return 'row';
  return 'expires_at' in old ? 'expires_at' : Object.keys(old).join();
}

export class Admin {
  /** One line for each click. */
  readonly answers: string[] = [];
  readonly #panel: PanelClient;
  readonly #path: string;
  readonly #ledger: Ledger;
  readonly #groups: Expected['groups'];
  readonly #unasked: Set<Question>;

  constructor(panel: PanelClient, path: string, ledger: Ledger, { questions, groups }: Expected) {
    [this.#panel, this.#path, this.#ledger] = [panel, path, ledger];
    [this.#groups, this.#unasked] = [groups, new Set(questions)];
  }

  async answerRow(number: number): Promise<void> {
    const [row] = (await this.#get<ReplyOf<'lostRows'>>(`rows?after=${String(number)}&limit=1`)).rows;
    const { options } = await this.#get<ReplyOf<'rowConflicts'>>(`conflicts?number=${String(number)}`);
    const shown = JSON.stringify({ row, options });
    if (row?.number !== number || options === undefined) throw new Error(`Row ${String(number)} is not open: ${shown}`);
    const name = nameOfRow(row.old ?? row.main ?? row.earlier ?? null) ?? '';
    const question = [...this.#unasked].find(({ table, names }) => table === row.table && names.includes(name));
    if (question === undefined) throw new Error(`A needless question: ${shown}`);
    this.#unasked.delete(question);

    const { choices, instead } = question;
    // Only a customer who needs other values is somebody else than main's namesake.
    const same = instead === undefined ? options.same : null;
    const { conflicts, taken, ...hindrances } = same ?? options.add;
    expect(hindrances, shown).toEqual({ obstacle: null, missing_secrets: [] });
    expect(conflicts.map((each) => fieldOf(row.table, each)).sort(), shown).toEqual(Object.keys(choices).sort());
    expect(Object.fromEntries(taken.map(({ column, suggestion }) => [column, suggestion])), shown).toEqual(
      instead ?? {},
    );
    const keep = Object.fromEntries(conflicts.map((each) => [each.id, choices[fieldOf(row.table, each)]]));
    const way = same !== null ? { if_duplicate: 'already_there' } : instead && { if_duplicate: 'add', instead };
    await this.#post('added', { number, with_new_key: true, keep, ...way });
    this.answers.push([name, row.act, ...Object.entries({ ...choices, ...instead }).flat()].map(String).join(' '));
  }

  /** Returns the rows that have a conflict too. */
  async answerGroup(table: string, group: readonly Duplicate[]): Promise<{ number: number }[]> {
    const lines = group.map(({ name, money }) => [name, money?.amount_minor].join(' ').trimEnd());
    expect(lines.sort(), `the group of ${table}`).toEqual((this.#groups[table] ?? []).toSorted());
    const choiceFor = ({ money }: Duplicate) =>
      this.#ledger.payments.get(money?.amount_minor ?? 0)?.count === 2 ? 'add' : 'already_there';
    const inConflict = [];
    for (const [choice, pairs] of Map.groupBy(group, choiceFor)) {
      const rows = pairs.map(({ number, main_id }) => ({ number, main_id }));
      const { questions = [], ...rest } = await this.#post<AddAllResult>('duplicates', { if_duplicate: choice, rows });
      expect(rest).toMatchObject({ skipped_count: questions.length, duplicates: [], waiting: 0 });
      inConflict.push(...questions);
      this.answers.push(`${String(rows.length)} ${table} ${choice}`);
    }
    return inConflict;
  }

  expectAllAsked(): void {
    expect([...this.#unasked]).toEqual([]);
  }

  #get<Reply>(route: string): Promise<Reply> {
    return this.#panel.expectOk(this.#panel.get<Reply>(`${this.#path}/${route}`));
  }

  #post<Reply>(route: string, body: object): Promise<Reply> {
    return this.#panel.expectOk(this.#panel.post<Reply>(`${this.#path}/${route}`, body));
  }
}
