/**
 * What the change journal costs an import and accounting (docs/measured.md#change-journal). Baseline: the same pair without the journal's
 * triggers on `subscribers`. The two take turns.
 */
import { report } from '@proxpanel/testbed/bench-report';
import { makePair } from '@proxpanel/testbed/pair';
import { importByApi } from '../../tests/support/imports.ts';
import { importFileOf } from './import-file.ts';

const SUBSCRIBERS = 60_000;
const SESSIONS = 1_000;
const MAX_IMPORT_RATIO = 1.25;
/** Two runs of the same code differ by about this much. */
const NOISE_RATIO = 1.05;
const ACCOUNTING = `
  DO $$ DECLARE name text; BEGIN
    SET synchronous_commit = off;
    FOR name IN SELECT username FROM subscribers ORDER BY id LIMIT ${String(SESSIONS)} LOOP
      INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime) VALUES (name, name, name, '10.0.0.1', now());
      COMMIT;
      UPDATE radacct SET acctsessiontime = 300, acctoutputoctets = 1000 WHERE acctuniqueid = name;
      COMMIT;
      UPDATE radacct SET acctsessiontime = 600, acctoutputoctets = 2000, acctstoptime = now() WHERE acctuniqueid = name;
      COMMIT;
    END LOOP;
  END $$`;

await using pair = await makePair({ timers: 'product', postgresFsync: true });
const sql = (text: string) =>
  pair.one.postgres.query<{ name: string; definition: string }>(text, [], { timeoutMs: 600_000 });
await sql(
  "INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool) VALUES ('Home 20', 1, 1, 0, 'month', '')",
);
const triggers = await sql(`SELECT tgname AS name, pg_get_triggerdef(oid) AS definition FROM pg_trigger
                             WHERE tgrelid = 'subscribers'::regclass AND tgname LIKE 'panel_journal%'`);
const file = importFileOf(SUBSCRIBERS);
await compare({
  what: `import of ${String(SUBSCRIBERS)} subscribers`,
  rounds: 3,
  maxRatio: MAX_IMPORT_RATIO,
  emptied: 'subscribers, cluster_journal, cluster_subscriber_edits',
  work: upload,
});
const [size] = await pair.one.postgres.query<{ bytes: string }>(
  "SELECT pg_total_relation_size('cluster_journal') AS bytes",
);
report({
  what: 'its journal, with indexes',
  unit: 'MB',
  samples: [Number(size?.bytes) / 1e6],
  goal: 'none',
  isMet: () => true,
});
await compare({
  what: `Start, interim and Stop of ${String(SESSIONS)} sessions`,
  rounds: 25,
  maxRatio: NOISE_RATIO,
  emptied: 'radacct, fup_counters',
  work: () => sql(ACCOUNTING),
});

async function upload(): Promise<void> {
  const result = await importByApi(await pair.onePanel.signIn(), file);
  if (result.type !== 'report' || result.outcome !== 'imported') throw new Error(JSON.stringify(result));
}

interface Comparison {
  readonly what: string;
  readonly rounds: number;
  readonly maxRatio: number;
  /** The tables that are emptied before each run. */
  readonly emptied: string;
  readonly work: () => Promise<unknown>;
}

async function compare({ what, rounds, maxRatio, emptied, work }: Comparison): Promise<void> {
  const [samples, without]: [number[], number[]] = [[], []];
  for (let round = 0; round < rounds; round += 1) {
    for (const hasJournal of round % 2 === 0 ? [false, true] : [true, false]) {
      for (const { name } of triggers) await sql(`DROP TRIGGER IF EXISTS ${name} ON subscribers`);
      await sql(`TRUNCATE ${emptied} CASCADE`);
      for (const { definition } of hasJournal ? triggers : []) await sql(definition);
      await sql('VACUUM subscribers, cluster_journal');
      await sql('CHECKPOINT');
      const startedMs = performance.now();
      await work();
      (hasJournal ? samples : without).push((performance.now() - startedMs) / 1_000);
    }
  }
  const usual = without.toSorted((one, other) => one - other)[Math.floor(rounds / 2)] ?? 0;
  report({
    what,
    unit: 's',
    samples,
    baseline: { what: 'without the journal', samples: without },
    goal: `at most ${String(maxRatio)} × without`,
    isMet: ({ median }) => median <= maxRatio * usual,
  });
}
