import { expect, test } from 'vitest';
import {
  debounceChecks,
  evaluateReadiness,
  stopsTakeover,
  type DebouncedCheck,
  type PostgresNeeds,
  type ReadinessProbes,
} from './readiness.ts';

function postgresWith(changes: Partial<PostgresNeeds>): Pick<ReadinessProbes, 'postgres'> {
  const needs: PostgresNeeds = {
    fileErrors: [],
    lockedSettings: [],
    unwritablePaths: [],
    missingPrograms: [],
    missingSlots: 0,
    missingSenders: 0,
    isReadOnlyByDefault: false,
    unwritableGuardPaths: [],
    sharesBootClock: true,
    ...changes,
  };
  return { postgres: { panelLoginError: null, needs } };
}

const evaluate = (changes: Partial<ReadinessProbes>) =>
  evaluateReadiness({
    ...postgresWith({}),
    redis: { deniedCommands: [], refusingSettings: [] },
    stateDirectory: 'writable',
    arbiter: 'writable',
    ...changes,
  });
const failure = { error: 'The cause.', isTimeout: false };

test.each<[string, string, boolean, Partial<ReadinessProbes>]>([
  ['connection', 'The cause.', false, { postgres: failure }],
  ['privileges', 'SUPERUSER', true, { postgres: { panelLoginError: null, needs: null } }],
  ['configuration', 'pg_hba.conf:7', true, postgresWith({ fileErrors: ['pg_hba.conf:7'] })],
  ['configuration', 'allow_alter_system', true, postgresWith({ lockedSettings: ['allow_alter_system'] })],
  ['files', 'pg_wal', true, postgresWith({ unwritablePaths: ['pg_wal'] })],
  ['files', 'base64', true, postgresWith({ missingPrograms: ['base64'] })],
  ['slots', 'max_replication_slots', true, postgresWith({ missingSlots: 1 })],
  ['senders', 'max_wal_senders', false, postgresWith({ missingSenders: 1 })],
  ['writes', 'default_transaction_read_only', false, postgresWith({ isReadOnlyByDefault: true })],
  ['guard', 'proxpanel.guard', true, postgresWith({ unwritableGuardPaths: ['proxpanel.guard'] })],
  ['guard', 'boot clock', true, postgresWith({ sharesBootClock: false })],
  ['state_directory', 'The cause.', true, { stateDirectory: failure }],
  ['redis', 'The cause.', false, { redis: failure }],
  ['redis', 'REPLICAOF', false, { redis: { deniedCommands: ['REPLICAOF'], refusingSettings: [] } }],
  ['redis', 'maxmemory', false, { redis: { deniedCommands: [], refusingSettings: ['maxmemory'] } }],
  ['arbiter', 'alarm disarm', true, { arbiter: 'full' }],
  ['arbiter', 'The cause.', true, { arbiter: failure }],
])('only %s fails, and names "%s"', (name, cause, stops, changes) => {
  const found = evaluate(changes).filter(({ ok }) => ok !== true);
  expect(found).toMatchObject([{ name, ok: false }]);
  expect(found[0]?.sentence).toContain(cause);
  expect(found.some(stopsTakeover)).toBe(stops);
});

test('needs no guard without an arbiter', () => {
  expect(evaluate({ ...postgresWith({ sharesBootClock: false }), arbiter: 'none' }).every(({ ok }) => ok)).toBe(true);
});

test('what was not measured is unknown', () => {
  expect(evaluate({ postgres: null, arbiter: null }).map(({ ok }) => ok)).toEqual([null, true, true, null]);
});

function shownAfterEach(rounds: readonly Partial<ReadinessProbes>[]): unknown[] {
  let checks: DebouncedCheck[] = [];
  return rounds.map((round) => {
    checks = debounceChecks(checks, evaluate(round));
    return checks.find(({ shown }) => shown.name === 'slots')?.shown.ok;
  });
}
const bad = postgresWith({ missingSlots: 1 });

test('a check fails after three rounds in a row, and passes again after two', () => {
  expect(shownAfterEach([{}, bad, bad, {}, bad, bad, bad])).toEqual([true, true, true, true, true, true, false]);
  expect(shownAfterEach([bad, bad, bad, {}, bad, {}, {}])).toEqual([null, null, false, false, false, false, true]);
});

test('one failed connection does not end the failure of another check', () => {
  expect(shownAfterEach([bad, bad, bad, { postgres: failure }, bad]).slice(2)).toEqual([false, false, false]);
});
