/** Accepts and Rejects a second, against the configuration of the last release on the same database. */
import { report, say } from '@proxpanel/testbed/bench-report';
import type { RadiusServer } from '@proxpanel/testbed/radius-server';
import { RadiusClient } from '@proxpanel/testbed/router/radius-client';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import { credentialsOf, SECRET, type Provider } from './provider.ts';
import { startReleasedRadius } from './released-radius.ts';

interface Load {
  readonly code: 'Access-Accept' | 'Access-Reject';
  readonly rounds: number;
  readonly requests: number;
  readonly atOnce: number;
  readonly minRatio: number | null;
}

/** Short rounds in turn, so that other work on the machine slows both alike. */
const LOADS: readonly Load[] = [
  { code: 'Access-Accept', rounds: 40, requests: 2_000, atOnce: 64, minRatio: 0.95 },
  // Each Reject is delayed, so more of them must be under way to keep the server busy.
  { code: 'Access-Reject', rounds: 6, requests: 10_000, atOnce: 2_000, minRatio: null },
];

export async function measureSignIns({ cluster, radiusOf, subscribers }: Provider): Promise<void> {
  const main = await cluster.main();
  const [present, released] = [radiusOf(main), await startReleasedRadius(main.server)];
  for (const load of LOADS) {
    say(`sign-in: ${load.code}`);
    const [ours, theirs]: [number[], number[]] = [[], []];
    const turns = [[present, ours] as const, [released, theirs] as const];
    // Opens the connections to the database.
    for (const [radius] of turns) await runRound(radius, load, subscribers);
    for (let round = 0; round < load.rounds; round += 1) {
      for (const [radius, rates] of turns) rates.push(await runRound(radius, load, subscribers));
      turns.reverse();
    }
    report({
      what: `sign-in: ${load.code}`,
      unit: '/s',
      samples: ours,
      baseline: { what: 'last release', samples: theirs },
      goal: load.minRatio === null ? '' : `ratio ≥ ${String(load.minRatio)}`,
      isMet: ({ ratio }) => ratio >= (load.minRatio ?? 0),
    });
  }
  await released.stop();
  await present.configure();
}

/** Returns the answers a second. */
async function runRound(radius: RadiusServer, { code, requests, atOnce }: Load, subscribers: number): Promise<number> {
  const router = new RadiusClient({ entries: [entryOf(radius)], secret: SECRET, timeoutMs: 5_000 });
  const numbers = Array.from({ length: requests }).keys();
  const sendAll = async (): Promise<void> => {
    for (const number of numbers) {
      const [username, password] = credentialsOf(number % subscribers);
      const reply = await router.request('Access-Request', {
        'User-Name': username,
        'User-Password': code === 'Access-Accept' ? password : 'wrong',
        'NAS-Identifier': 'router',
        'Calling-Station-Id': '4C:5E:0C:11:22:33',
      });
      if (reply?.code !== code) throw new Error(`${username} got ${reply?.code ?? 'no answer'}.`);
    }
  };
  const beganMs = performance.now();
  try {
    await Promise.all(Array.from({ length: atOnce }, sendAll));
    return requests / ((performance.now() - beganMs) / 1_000);
  } finally {
    router.close();
  }
}
