import { expect, test } from 'vitest';
import { run } from './command.ts';
import type { Host } from './hosts.ts';
import { createTestbed } from './testbed.ts';
import { waitFor } from './wait-for.ts';

test('an arbiter has a host of its own, which a cut link takes from one machine and not from another', async () => {
  await using testbed = await createTestbed({ mode: 'hosts' });
  const [arbiter, near, far] = await Promise.all(['arbiter', 'near', 'far'].map((name) => testbed.addArbiter(name)));
  if (!arbiter || !near?.host || !far?.host) throw new Error('there is no host');
  const ask = async (from: Host) => {
    const curl = ['curl', '--silent', '--max-time', '2', `${arbiter.url}/health`];
    return (await run(from.wrap(curl))).stdout.includes('"true"');
  };
  const hears = (from: Host, expected: boolean) =>
    waitFor(() => ask(from), { describe: `${from.name} to hear: ${expected}`, until: (heard) => heard === expected });
  expect(arbiter.url).toMatch(/^http:.*:2379$/);
  await hears(near.host, true);
  await testbed.cutLink(near, arbiter);
  await hears(near.host, false);
  await hears(far.host, true);
  expect(await arbiter.client.isHealthy()).toBe(true);
  await testbed.healLink(near, arbiter);
  await hears(near.host, true);
});
