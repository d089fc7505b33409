/**
 * Tests the rules of docs/safety.md on servers with hosts of their own, and with an arbiter on a third host. Clients write
 * all the time, and their acknowledged rows decide. The scenarios are those that `npm run bench:failover` measures, one
 * round each.
 */
import { expect, test } from 'vitest';
import type { Scenario } from '@proxpanel/testbed/ha/scenario';
import { scenarios } from '@proxpanel/testbed/ha/scenarios/all';

function scenarioNamed(name: string): Scenario {
  const found = scenarios.find((scenario) => scenario.name === name);
  if (found === undefined) throw new Error(`There is no scenario "${name}".`);
  return found;
}

/** Runs one round of a scenario. Returns the measured values by name. */
async function runOnce(name: string, signal: AbortSignal): Promise<ReadonlyMap<string, number>> {
  const measured = new Map<string, number>();
  await scenarioNamed(name).run({
    rounds: 1,
    databaseMb: 1,
    say: (line) => process.stderr.write(`${name}: ${line}\n`),
    record: (measure, value) => measured.set(measure, value),
    signal,
  });
  return measured;
}

const minutesMs = 60_000;

test(
  'safety.md#guard: a panel that hangs leaves no writer behind, and the other server takes over',
  async ({ signal }) => {
    const measured = await runOnce('panel-frozen', signal);
    expect(measured.get('both')).toBe(0);
  },
  6 * minutesMs,
);

test(
  'safety.md#durability: a main that is cut off loses nothing that it acknowledged',
  async ({ signal }) => {
    const measured = await runOnce('link-cut-sync', signal);
    expect(measured.get('both')).toBe(0);
    expect(measured.get('lost')).toBe(0);
  },
  6 * minutesMs,
);
