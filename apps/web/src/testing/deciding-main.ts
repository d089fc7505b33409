/** Simulates a main that names its questions and options about the rows of one list. */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult, AddedRow, LostTable, NumberedRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { RowOption, RowOptions } from '@proxpanel/contracts/cluster/row-decisions';
import { http, HttpResponse } from 'msw';
import { agoIso } from './node-fixtures.ts';
import { server, statusIs } from './panel.tsx';
import { lostRowList } from './repair-fixtures.ts';
import { mainStatus } from './status-fixtures.ts';

export const LIST_PATH = '/api/cluster/lost-rows/:id';

export const option = (changes: Partial<RowOption> = {}): RowOption => ({
  ...{ obstacle: null, conflicts: [], taken: [], missing_secrets: [] },
  ...changes,
});

export const runResult = (changes: Partial<AddAllResult> = {}): AddAllResult => ({
  ...{ added: {}, renumbered: 0, without_secret: 0, skipped_count: 0, skipped: [], next: null },
  ...{ questions: [], duplicates: [], waiting: 0 },
  ...changes,
});

export type TestRow = Partial<NumberedRow> & { readonly options?: Partial<RowOptions> };

interface DecidingMain {
  /** The bodies of the calls that add one row, all rows, and a group. */
  readonly sent: BodyOf<'addLostRow'>[];
  readonly runs: BodyOf<'addAllRows'>[];
  readonly answers: BodyOf<'answerDuplicates'>[];
  readonly settle: (number: number, more?: Partial<AddedRow>) => AddedRow;
  readonly isOpen: (number: number) => boolean;
  /** The reply to "Add all" and to its preview. By default, each open business row is a question. */
  run: (body: BodyOf<'addAllRows'>) => AddAllResult | Promise<AddAllResult>;
}

function tablesOf(rows: readonly NumberedRow[]): LostTable[] {
  return [...Map.groupBy(rows, ({ table }) => table)].map(([name, some]) => {
    const count = (act: NumberedRow['act']): number => some.filter((row) => row.act === act).length;
    const columns = [...new Set(some.flatMap(({ old, main }) => Object.keys(old ?? main ?? {})))].map((column) => ({
      ...{ name: column, is_key: column === 'id' || column === 'the_only' },
      ...{ is_counted: false, is_generated: false },
    }));
    const counts = { created: count('created'), changed: count('changed'), deleted: count('deleted') };
    return { name, sql_name: name, columns, ...counts, newest_at: null };
  });
}

/** The list is of DC0, and main is DC1 Primary. Each row has its index as its number, and is a new subscriber by default. */
export function mainWithRows(given: readonly TestRow[]): DecidingMain {
  const rows = given.map(({ options: _options, ...row }, number): NumberedRow => ({
    ...{ number, table: 'subscribers', act: 'created', at: agoIso(600_000), by: 'karim' },
    ...{ old: { id: String(number), username: `c${String(number)}` }, main: null, is_changed_on_main: false },
    ...row,
  }));
  const list = lostRowList({ node_name: 'DC0', tables: tablesOf(rows) });
  const added = new Map<number, AddedRow>();
  const openIn = (pattern: RegExp) => rows.filter(({ table, number }) => pattern.test(table) && !added.has(number));
  const main: DecidingMain = {
    ...{ sent: [], runs: [], answers: [] },
    isOpen: (number) => !added.has(number),
    settle(number, more) {
      const row = { number, at: agoIso(0), by: 'admin', new_key: null, missing_secrets: [], ...more };
      added.set(number, row);
      return row;
    },
    run: () => runResult({ questions: openIn(/subscribers|invoices/).map(({ number, table }) => ({ number, table })) }),
  };
  const asked = (request: Request, name: string): number => Number(new URL(request.url).searchParams.get(name));
  statusIs(() => mainStatus({ verdict: { ...mainStatus().verdict, code: 'rows_missing' } }));
  server.use(
    http.get('/api/cluster/lost-rows', () => HttpResponse.json({ lists: [list], open_ids: [list.id] })),
    http.get('/api/services', () => HttpResponse.json({ services: [] })),
    http.get(`${LIST_PATH}/rows`, ({ request }) =>
      HttpResponse.json({ rows: rows.slice(asked(request, 'after')).slice(0, 1), next: null }),
    ),
    http.get(`${LIST_PATH}/progress`, () => HttpResponse.json({ settled: added.size })),
    http.get(`${LIST_PATH}/added`, () => {
      const settled = Map.groupBy(added.keys(), (number) => rows[number]?.table ?? '');
      return HttpResponse.json({
        added: [...added.values()],
        counts: Object.fromEntries([...settled].map(([table, numbers]) => [table, numbers.length])),
        ...{ offers_changes: true, offers_questions: true, given_up: [], given_up_counts: {} },
        staff: openIn(/users/).map(({ number }) => number),
        manual: openIn(/users|settings|tokens|targets/).map(({ number }) => number),
      });
    }),
    http.get(`${LIST_PATH}/conflicts`, ({ request }) => {
      const number = asked(request, 'number');
      const plain = { main: null, differs: [], suspicion: null, is_equal: false, add: option(), same: null };
      const options = added.has(number) ? undefined : { ...plain, ...given[number]?.options };
      return HttpResponse.json({ conflicts: [], names: {}, options });
    }),
    http.post<never, BodyOf<'addLostRow'>>(`${LIST_PATH}/added`, async ({ request }) => {
      const body = await request.json();
      main.sent.push(body);
      const before = added.get(body.number);
      const { missing_secrets: missing } = given[body.number]?.options?.add ?? option();
      return HttpResponse.json(
        before === undefined
          ? main.settle(body.number, { missing_secrets: missing })
          : { ...before, was_settled: true },
      );
    }),
    http.post<never, BodyOf<'addAllRows'>>(`${LIST_PATH}/add-all`, async ({ request }) => {
      const body = await request.json();
      main.runs.push(body);
      return HttpResponse.json(await main.run(body));
    }),
    http.post<never, BodyOf<'answerDuplicates'>>(`${LIST_PATH}/duplicates`, async ({ request }) => {
      const body = await request.json();
      main.answers.push(body);
      const open = body.rows.filter(({ number }) => !added.has(number));
      for (const { number } of open) main.settle(number);
      return HttpResponse.json(runResult({ already_there: open.length === 0 ? {} : { subscribers: open.length } }));
    }),
  );
  return main;
}
