/**
 * A bulk action on all subscribers, and its undo, through the API of a pair (docs/measured.md#bulk-actions-and-undo). Baseline: one plain
 * `UPDATE` of the same rows. The three take turns.
 */
import { readFileSync } from 'node:fs';
import type { MassChangeList, UndoReply } from '@proxpanel/contracts/panel/undo';
import { report } from '@proxpanel/testbed/bench-report';
import { makePair } from '@proxpanel/testbed/pair';
import { importByApi } from '../../tests/support/imports.ts';
import { importFileOf } from './import-file.ts';

const [FEW, MANY] = [6_000, 60_000];
const ROUNDS = 3;
const MAX_RATIO = { add: 1.5, undo: 2, growth: 12 };
const LONG = { timeoutMs: 600_000 };

await using pair = await makePair({ timers: 'product', postgresFsync: true });
const sql = (text: string) => pair.one.postgres.query<{ id: number }>(text, [], LONG);
const panel = await pair.onePanel.signIn();
await sql(`INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
           VALUES ('Home 20', 1, 1, 0, 1, 'month', '')`);
await importByApi(panel, importFileOf(MANY));
await sql("UPDATE subscribers SET expires_at = now() + id * interval '1 minute'");

// The import would set the peak of its memory.
await pair.one.bff.restart();
await panel.signIn();

const median = (samples: readonly number[]): number =>
  samples.toSorted((one, other) => one - other)[samples.length >> 1] ?? 0;

async function seconds(work: () => Promise<unknown>): Promise<number> {
  await sql('VACUUM ANALYZE subscribers, cluster_journal');
  await sql('CHECKPOINT');
  const startedMs = performance.now();
  await work();
  return (performance.now() - startedMs) / 1_000;
}

const listChanges = () => panel.expectOk<MassChangeList>(panel.get('/api/subscriber-changes', LONG));
const bulk = (body: object) => panel.expectOk(panel.post('/api/subscribers/bulk', body, LONG));

async function timeUndo(expected: number, preview = false): Promise<number> {
  const path = `/api/subscriber-changes/${(await listChanges()).rows[0]?.id ?? ''}/undo`;
  return seconds(async () => {
    const { counts } = await panel.expectOk<UndoReply>(panel.post(path, { preview }, LONG));
    if (counts.reverted + counts.restored !== expected) throw new Error(JSON.stringify(counts));
  });
}

async function measure(rows: number) {
  const ids = (await sql(`SELECT id FROM subscribers ORDER BY id LIMIT ${String(rows)}`)).map(({ id }) => id);
  const times = { plain: [] as number[], add: [] as number[], undo: [] as number[] };
  const plain = `UPDATE subscribers SET expires_at = expires_at + interval '2 days' WHERE id <= ${String(ids.at(-1))}`;
  for (let round = 0; round < ROUNDS; round += 1) {
    times.plain.push(await seconds(() => sql(plain)));
    times.add.push(await seconds(() => bulk({ action: 'add_days', days: 2, ids })));
    times.undo.push(await timeUndo(rows));
  }
  return { ids, ...times };
}

const peakMegabytes = (): number =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${String(pair.one.bff.pid)}/status`, 'utf8'))?.[1]) / 1_000;

const few = await measure(FEW);
const peakAfterFew = peakMegabytes();
const many = await measure(MANY);
for (const [name, what] of [
  ['add', 'add days to'],
  ['undo', 'undo that for'],
] as const) {
  report({
    what: `${what} ${String(MANY)} subscribers`,
    unit: 's',
    samples: many[name],
    baseline: { what: 'one UPDATE', samples: many.plain },
    goal: `at most ${String(MAX_RATIO[name])} × the UPDATE`,
    isMet: (own) => own.median <= MAX_RATIO[name] * median(many.plain),
  });
  report({
    what: `${what} ${String(MANY)}, beside ${String(FEW)}`,
    unit: 's',
    samples: many[name],
    baseline: { what: `${String(FEW)} subscribers`, samples: few[name] },
    goal: `at most ${String(MAX_RATIO.growth)} ×`,
    isMet: (own) => own.median <= MAX_RATIO.growth * median(few[name]),
  });
}
report({
  what: `the panel's peak memory after ${String(MANY)}`,
  unit: 'MB',
  samples: [peakMegabytes()],
  baseline: { what: `after ${String(FEW)}`, samples: [peakAfterFew] },
  goal: 'none',
  isMet: () => true,
});

const once = (what: string, sample: number): void =>
  report({ what, unit: 's', samples: [sample], goal: 'none', isMet: () => true });
once('the list of all these changes', await seconds(listChanges));
once(`preview of an undo of ${String(MANY)}`, await timeUndo(MANY, true));
once(
  `preview of renewing ${String(MANY)}`,
  await seconds(() => bulk({ action: 'renew', ids: many.ids, preview: true })),
);
once(`delete ${String(MANY)}`, await seconds(() => bulk({ action: 'delete', ids: many.ids })));
once('undo that', await timeUndo(MANY));
