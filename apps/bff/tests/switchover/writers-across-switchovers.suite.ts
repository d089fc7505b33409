/**
 * Tests writes that are under way while main changes (docs/api.md#read-only-servers). After a 201 the new main has the row.
 * After a 503 the row does not exist. The answer is never a 500. `SWITCHOVERS=20` makes twenty changes.
 */
import { beforeAll, expect, test } from 'vitest';
import { errorReplySchema } from '@proxpanel/contracts/fault';
import { ACKNOWLEDGED, NO_ANSWER, type Answer, type Attempt } from '@proxpanel/testbed/ha/generate-writes';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { askToSwitch, setControl, waitForOperation } from '../support/switchovers.ts';
import { sharedPair } from '../support/shared-pair.ts';

const switchovers = Number(process.env['SWITCHOVERS'] ?? 4);
const clients = 32;

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
});

async function namesOn(server: TestServer): Promise<Set<string>> {
  const rows = await server.postgres.query<{ username: string }>('SELECT username FROM subscribers', [], {
    timeoutMs: 60_000,
  });
  return new Set(rows.map(({ username }) => username));
}

/** Waits until the clients have written enough new rows on this server: then they have found main. */
async function waitForWrites(groups: readonly Writers[], { name }: TestServer): Promise<void> {
  const count = (): number => groups.flatMap(({ acks }) => acks).filter(({ server }) => server === name).length;
  const before = count();
  await waitFor(count, { describe: `the clients to write on ${name}`, until: (now) => now >= before + clients });
}

const isDuplicate = ({ outcome }: Answer): boolean => outcome === '409 DUPLICATE';

/** A process that ends without an answer may have written the row. A 503 has written nothing, unless it says otherwise. */
const isUnknown = ({ outcome, body }: Answer): boolean =>
  outcome === NO_ANSWER ||
  errorReplySchema.safeParse(body).data?.reasons?.some(({ code }) => code === 'outcome_unknown') === true;

/** Sorts the rows by what their clients were told. `violations` are answers that the panel must never give. */
function evaluate(attempts: readonly Attempt[]) {
  const [acknowledged, refused, unknown] = [new Set<string>(), new Set<string>(), new Set<string>()];
  const violations: Attempt[] = [];
  for (const attempt of attempts) {
    const { id, outcome } = attempt;
    refused.delete(id);
    if (outcome === ACKNOWLEDGED || (isDuplicate(attempt) && unknown.has(id))) acknowledged.add(id);
    // A panel gives the last two codes while it starts or ends.
    else if (outcome !== NO_ANSWER && !/^503 (READ_ONLY|DATABASE_DOWN|STARTING|SHUTTING_DOWN)$/.test(outcome))
      violations.push(attempt);
    else if (isUnknown(attempt)) unknown.add(id);
    else if (!unknown.has(id)) refused.add(id);
  }
  return { acknowledged: [...acknowledged], refused: [...refused], violations };
}

/** Changes main `count` times while clients write, and compares the rows with the answers that the clients got. */
async function changeUnderWriters(count: number, prefix: string): Promise<void> {
  const targets = [...pair.panels].map(([{ name }, panel]) => throughPanel(name, panel));
  const plan = { targets, clients: clients / 2, perSecond: 20 };
  // Half of the clients give up a refused name, so that its row must not exist.
  const writers = [
    startWriters({ ...plan, prefix: `${prefix}-patient`, repeatsUntil: isDuplicate }),
    startWriters({ ...plan, prefix }),
  ];
  try {
    for (let change = 0; change < count; change += 1) {
      const { main, secondary } = await waitUntilSettled(pair);
      await waitForWrites(writers, main);
      const id = await askToSwitch(pair, main);
      const operation = await waitForOperation(pair, secondary, id);
      expect(operation.state, JSON.stringify(operation)).toBe('completed');
      await waitForWrites(writers, secondary);
    }
  } finally {
    await Promise.all(writers.map((each) => each.stop()));
  }
  const { main } = await waitUntilSettled(pair);
  const present = await namesOn(main);
  const answers = JSON.stringify(writers.map(({ outcomes }) => outcomes));
  const { acknowledged, refused, violations } = evaluate(writers.flatMap(({ attempts }) => attempts));
  expect(violations, answers).toEqual([]);
  expect(
    acknowledged.filter((name) => !present.has(name)),
    answers,
  ).toEqual([]);
  expect(
    refused.filter((name) => present.has(name)),
    answers,
  ).toEqual([]);
  // Without refused writes this test would prove nothing.
  expect(refused.length, answers).toBeGreaterThanOrEqual(count);
}

test(`a demotion under ${String(clients)} writers loses nothing acknowledged and keeps nothing refused`, async () => {
  await setControl(pair, false);
  await changeUnderWriters(1, 'once');
});

const half = Math.ceil(switchovers / 2);
const limitMs = 60_000 * switchovers + 120_000;

test(
  `${String(half)} demotions of main under ${String(clients)} writers lose nothing acknowledged and keep nothing refused`,
  { tags: 'long', timeout: limitMs },
  async () => {
    await setControl(pair, false);
    await changeUnderWriters(half, 'demoted');
  },
);

test(
  `${String(switchovers - half)} stops of main under ${String(clients)} writers lose nothing acknowledged and keep nothing refused`,
  { tags: 'long', timeout: limitMs },
  async () => {
    await setControl(pair, true);
    await changeUnderWriters(switchovers - half, 'stopped');
  },
);
