/** Accounting records a second through the secondary until main has stored them, against the last release. */
import { randomUUID } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { report, say } from '@proxpanel/testbed/bench-report';
import { delayLink } from '@proxpanel/testbed/ha/delay-link';
import { RadiusServer, startRadius } from '@proxpanel/testbed/radius-server';
import { RadiusClient } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { credentialsOf, drain, LONG, SECRET, type Provider } from './provider.ts';
import { startReleasedRadius } from './released-radius.ts';
import { pairOf } from './role-changes.ts';

const RECORDS = 12_000;
const AT_ONCE = 32;
const FAST_ROUNDS = 4;
const SLOW_LINK_MS = 50;
const SLOW_LINK_GOAL = 250;

/** Today's configuration, with a program that ends at once in place of the one that syncs the spool. */
class UnsyncedRadius extends RadiusServer {
  override readonly directory = join(this.server.directory, 'unsynced-raddb');
  override readonly spoolDirectory = join(this.server.directory, 'unsynced-spool');
  override readonly logPath = join(this.server.directory, 'unsynced-radius.log');

  override async configure(): Promise<string> {
    const output = await super.configure();
    const path = join(this.directory, 'sync-spool.pl');
    await writeFile(path, `exit;\n${await readFile(path, 'utf8')}`);
    return output;
  }
}

export async function measureAccounting(provider: Provider): Promise<void> {
  const [, secondary] = await pairOf(provider.cluster);
  const present = provider.radiusOf(secondary);
  const released = await startReleasedRadius(secondary.server);
  const unsynced = await startRadius(secondary.server, UnsyncedRadius);
  const rates = new Map([present, released, unsynced].map((radius): [RadiusServer, number[]] => [radius, []]));
  // In turn, so that other work on the machine and the growing tables slow all alike.
  const turns = [...rates];
  for (let round = 0; round < FAST_ROUNDS; round += 1) {
    say(`accounting: round ${String(round + 1)}`);
    for (const [radius, samples] of turns) samples.push((await runRound(provider, radius)).overall);
    turns.reverse();
  }
  for (const [radius, what, minRatio] of [
    [released, 'last release', 1],
    [unsynced, 'spool not synced', 0.9],
  ] as const) {
    report({
      what: 'accounting: fast link',
      unit: '/s',
      samples: rates.get(present) ?? [],
      baseline: { what, samples: rates.get(radius) ?? [] },
      goal: `ratio ≥ ${String(minRatio)}`,
      isMet: ({ ratio }) => ratio >= minRatio,
    });
    await radius.stop();
  }
  await present.configure();
}

/** The link stays slow afterwards. */
export async function measureSlowAccounting(provider: Provider): Promise<void> {
  const [, secondary] = await pairOf(provider.cluster);
  const present = provider.radiusOf(secondary);
  const released = await startReleasedRadius(secondary.server);
  await delayLink(provider.cluster, SLOW_LINK_MS);
  say('accounting: slow link');
  report({
    what: `accounting: ${String(SLOW_LINK_MS)} ms link`,
    unit: '/s',
    samples: [(await runRound(provider, present)).withBacklog],
    baseline: { what: 'last release', samples: [(await runRound(provider, released)).withBacklog] },
    goal: `≥ ${String(SLOW_LINK_GOAL)}`,
    isMet: ({ median }) => median >= SLOW_LINK_GOAL,
  });
  await released.stop();
  await present.configure();
}

/** In records a second. */
interface Rates {
  /** From the first request until the spools are empty. It counts all CPU time, which is the limit on a fast link. */
  readonly overall: number;
  /** While all spools have a backlog. At the start the readers connect, and at the end only the fullest spools still work. */
  readonly withBacklog: number;
}

/** Sends a Start, two interim updates and a Stop for each session, faster than main can take them. */
async function runRound({ cluster, subscribers }: Provider, radius: RadiusServer): Promise<Rates> {
  const { postgres } = (await cluster.main()).server;
  const name = randomUUID();
  const [last] = await postgres.query<{ id: string }>('SELECT coalesce(max(radacctid), 0) AS id FROM radacct');
  // A record's session time is its number within the session.
  const countStored = async (): Promise<number> => {
    const query = 'SELECT sum(acctsessiontime + 1)::int AS records FROM radacct WHERE radacctid > $1';
    return (await postgres.query<{ records: number | null }>(query, [last?.id], LONG))[0]?.records ?? 0;
  };
  const waitForShare = async (share: number): Promise<{ records: number; atMs: number }> => ({
    records: await waitFor(countStored, {
      describe: 'main to store the records',
      until: (records) => records >= share * RECORDS,
      intervalMs: 250,
      deadlineMs: LONG.timeoutMs,
    }),
    atMs: performance.now(),
  });
  const measure = async (): Promise<number> => {
    const [from, to] = [await waitForShare(0.1), await waitForShare(0.8)];
    return (to.records - from.records) / ((to.atMs - from.atMs) / 1_000);
  };
  const beganMs = performance.now();
  const [withBacklog] = await Promise.all([measure(), sendRecords(radius, name, subscribers)]);
  await drain([radius]);
  const overall = RECORDS / ((performance.now() - beganMs) / 1_000);
  const stored = await countStored();
  if (stored !== RECORDS) throw new Error(`Main has ${String(stored)} of ${String(RECORDS)} records.`);
  return { overall, withBacklog };
}

async function sendRecords(radius: RadiusServer, name: string, subscribers: number): Promise<void> {
  const types = ['Start', 'Interim-Update', 'Interim-Update', 'Stop'];
  const sessions = RECORDS / types.length;
  using stack = new DisposableStack();
  const router = stack.adopt(new RadiusClient({ entries: [entryOf(radius)], secret: SECRET }), (each) => each.close());
  const numbers = Array.from({ length: RECORDS }).keys();
  const sendAll = async (): Promise<void> => {
    for (const number of numbers) {
      const [session, step] = [number % sessions, Math.floor(number / sessions)];
      const reply = await router.request('Accounting-Request', {
        'User-Name': credentialsOf(session % subscribers)[0],
        'Acct-Session-Id': `${name}-${String(session)}`,
        'Acct-Status-Type': types[step] ?? '',
        'Acct-Session-Time': step,
        'Acct-Output-Octets': step * 1_000_000,
        'NAS-Port-Id': 'ether2',
        'Calling-Station-Id': `station-${String(session)}`,
      });
      if (reply === null) throw new Error('A record was not acknowledged.');
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, sendAll));
}
