import { expect, test } from 'vitest';
import { readinessIndicators, type IndicatorName, type IndicatorFacts } from './indicators.ts';

const good: IndicatorFacts = {
  lateAfterMs: 60_000,
  mainHeartbeatAgeMs: 2_000,
  secondaryHeartbeatAgeMs: 59_999,
  replayLagSeconds: 4.999,
  slotActive: true,
  secondaryInRecovery: true,
  mainVersion: '1.0.0',
  secondaryVersion: '1.0.0',
};

function evaluate(facts: Partial<IndicatorFacts>): Map<IndicatorName, boolean | null> {
  return new Map(readinessIndicators({ ...good, ...facts }).map(({ name, ok }) => [name, ok]));
}

test('all six are there, in the order of the runbook, and good', () => {
  const indicators = readinessIndicators(good);
  expect(indicators.map(({ name }) => name)).toEqual([
    'main_heartbeat',
    'secondary_heartbeat',
    'replication_lag',
    'slot_active',
    'in_recovery',
    'versions_equal',
  ]);
  expect(indicators.every(({ ok }) => ok)).toBe(true);
});

test('a heartbeat is late after the time that the admin has set', () => {
  expect(evaluate({ lateAfterMs: 5_000 }).get('secondary_heartbeat')).toBe(false);
  expect(evaluate({ lateAfterMs: 5_000 }).get('main_heartbeat')).toBe(true);
});

const OFF: readonly [name: IndicatorName, facts: Partial<IndicatorFacts>, ok: boolean | null][] = [
  ['main_heartbeat', { mainHeartbeatAgeMs: 60_000 }, false],
  ['main_heartbeat', { mainHeartbeatAgeMs: null }, null],
  ['secondary_heartbeat', { secondaryHeartbeatAgeMs: 60_000 }, false],
  ['secondary_heartbeat', { secondaryHeartbeatAgeMs: null }, null],
  ['replication_lag', { replayLagSeconds: 5 }, false],
  ['replication_lag', { replayLagSeconds: null }, null],
  ['slot_active', { slotActive: false }, false],
  ['slot_active', { slotActive: null }, null],
  ['in_recovery', { secondaryInRecovery: false }, false],
  ['in_recovery', { secondaryInRecovery: null }, null],
  ['versions_equal', { secondaryVersion: '1.0.1' }, false],
  ['versions_equal', { mainVersion: null }, null],
  ['versions_equal', { secondaryVersion: null }, null],
];

test.each(OFF)('%s, and no other, is off with %j', (name, facts, ok) => {
  const evaluated = evaluate(facts);
  expect(evaluated.get(name)).toBe(ok);
  evaluated.delete(name);
  expect([...evaluated.values()]).toEqual(Array.from({ length: 5 }, () => true));
});

test.each<[IndicatorName, Partial<IndicatorFacts>, string]>([
  ['replication_lag', { replayLagSeconds: 0 }, 'The secondary has replayed all that main has written.'],
  ['replication_lag', { replayLagSeconds: 12 }, 'The secondary is 12 s behind.'],
  ['slot_active', { slotActive: null }, 'Replication slot: unknown.'],
  ['slot_active', { slotActive: false }, 'Nobody reads from the replication slot.'],
  ['in_recovery', { secondaryInRecovery: null }, "The secondary's database cannot be asked now."],
  ['in_recovery', { secondaryInRecovery: false }, "The secondary's database is not in recovery: it follows nobody."],
])('%s with %j says: %s', (name, facts, sentence) => {
  const indicators = readinessIndicators({ ...good, ...facts });
  expect(indicators.find((each) => each.name === name)?.sentence).toBe(sentence);
});

test('every sentence is one', () => {
  for (const [, facts] of OFF) {
    for (const { sentence } of readinessIndicators({ ...good, ...facts })) expect(sentence).toMatch(/^[A-Z].*\.$/);
  }
});

test.each<readonly [name: IndicatorName, facts: Partial<IndicatorFacts>, sentence: string]>([
  ['replication_lag', { replayLagSeconds: 0 }, 'The secondary has replayed all that main has written.'],
  ['replication_lag', { replayLagSeconds: 3 }, 'The secondary is 3 s behind.'],
  ['slot_active', { slotActive: null }, 'Replication slot: unknown.'],
  ['slot_active', { slotActive: false }, 'Nobody reads from the replication slot.'],
  ['in_recovery', { secondaryInRecovery: null }, "The secondary's database cannot be asked now."],
  ['versions_equal', { secondaryVersion: null }, 'The panel version of both servers is not known.'],
])('%s says about %j: %s', (name, facts, sentence) => {
  const indicator = readinessIndicators({ ...good, ...facts }).find((each) => each.name === name);
  expect(indicator?.sentence).toBe(sentence);
});
