import { expect, test } from 'vitest';
import { copyFacts, lossFacts, mainFacts, operationFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import type { VerdictFacts } from './facts.ts';
import type { ReadinessFacts, SecondaryReadiness } from './readiness.ts';
import { evaluateVerdict } from './verdict.ts';

const DAY_MS = 86_400_000;
const cause = { sentence: 'The cause.' };

function factsOf(state: SecondaryReadiness['state'], changes: Partial<ReadinessFacts> = {}): Partial<VerdictFacts> {
  const checks = [{ name: 'arbiter', ok: state !== 'not_ready', sentence: 'The remedy.' }];
  const secondaries = [{ node_id: 2, state, checks }];
  return {
    readiness: { secondaries, mainConnection: null, takeoverFailure: null, arbiterCertificateLeftMs: null, ...changes },
  };
}
const verdictOn = (facts: VerdictFacts) => evaluateVerdict(facts, () => null);

test.each<[string, string, Partial<VerdictFacts>]>([
  ['protected', 'protected', factsOf('ready')],
  ['protected', 'protected', factsOf('unsupported')],
  ['readiness_unknown', 'changing', factsOf('unknown')],
  ['not_ready', 'at_risk', factsOf('not_ready')],
  ['main_refuses_writes', 'at_risk', factsOf('ready', { mainWriteFaults: [cause] })],
  ['arbiter_certificate_expires', 'at_risk', factsOf('unknown', { arbiterCertificateLeftMs: 13 * DAY_MS })],
  ['main_not_connectable', 'at_risk', factsOf('ready', { mainConnection: { cause, timesOut: false } })],
  ['main_not_connectable', 'act_now', factsOf('ready', { mainConnection: { cause, timesOut: true } })],
  ['commits_hang', 'act_now', { ...factsOf('ready', { mainHangingDisk: 'wal' }), durability: 'stalled' }],
  ['cannot_save', 'act_now', factsOf('not_ready', { mainFullDisk: { name: 'data', why: cause } })],
])('both servers say %s, %s', (code, level, changes) => {
  expect(verdictOn(mainFacts(changes))).toMatchObject({ code, level });
  expect(verdictOn(secondaryFacts(changes))).toMatchObject({ code, level });
});

test('a full disk is the one finding, with its remedy and the reason why nobody takes over', () => {
  const full = factsOf('ready', {
    mainFullDisk: { name: 'wal', why: cause },
    mainConnection: { cause, timesOut: false },
  });
  expect(verdictOn(mainFacts({ ...full, mainsDatabase: 'down' }))).toMatchObject({
    sentence: expect.stringMatching(/^Nobody can save: .*'s disk is full\.$/),
    consequence: expect.stringMatching(/no room for its WAL\. Free some space.* The cause\.$/),
    also: [],
  });
  expect(verdictOn(secondaryFacts({ ...full, loss: lossFacts({ takesOverAt: 'soon' }) })).code).toBe(
    'main_lost_counting',
  );
  const operation = operationFacts({ kind: 'automatic_failover', state: 'running' });
  expect(verdictOn(secondaryFacts({ ...full, operation })).code).not.toBe('cannot_save');
});

test('a secondary whose full disk lets no session begin is not told to start PostgreSQL', () => {
  const facts = secondaryFacts({ ...factsOf('ready', { isOutOfRoom: true }), databaseState: 'down' });
  expect(verdictOn(facts)).toMatchObject({
    code: 'copy_down',
    sentence: expect.stringContaining('disk is full'),
    consequence: expect.not.stringContaining('Start'),
  });
});

test('a hanging disk is the one finding, until main is switched off', () => {
  const hanging = factsOf('ready', { mainHangingDisk: 'data', mainConnection: { cause, timesOut: true } });
  expect(verdictOn(mainFacts(hanging))).toMatchObject({
    consequence: expect.stringMatching(/switch .* off/),
    also: [],
  });
  expect(verdictOn(secondaryFacts({ ...hanging, loss: lossFacts({ takesOverAt: 'soon' }) })).code).toBe(
    'main_lost_counting',
  );
  const operation = operationFacts({ kind: 'emergency_promotion', state: 'running' });
  expect(verdictOn(secondaryFacts({ ...hanging, operation })).code).not.toBe('commits_hang');
});

test.each([[[]], [[copyFacts({ silentMs: DAY_MS })]], [[copyFacts({ standing: 'diverged' })]]])(
  'nobody is told to switch off a main that no server can replace (%#)',
  (copies) => {
    const { consequence } = verdictOn(mainFacts({ ...factsOf('ready', { mainHangingDisk: 'data' }), copies }));
    expect(consequence).toMatch(/^No other server can replace/);
  },
);

test('a failed check is named, with no promise of a takeover beside it', () => {
  expect(verdictOn(mainFacts(factsOf('not_ready')))).toMatchObject({ consequence: 'The remedy.', also: [] });
});

test('a server that is being copied raises no alert', () => {
  const copies = [copyFacts({ joining: 'copying' })];
  expect(verdictOn(mainFacts({ ...factsOf('not_ready'), copies }))).toMatchObject({ code: 'cloning', also: [] });
});

test.each(['running', 'failed'] as const)('a failing takeover is the one finding while its attempt is %s', (state) => {
  const operation = operationFacts({ kind: 'automatic_failover', state });
  const failing = factsOf('not_ready', { takeoverFailure: cause });
  const verdict = verdictOn(secondaryFacts({ ...failing, loss: lossFacts(), operation }));
  expect(verdict).toMatchObject({ code: 'takeover_failing', level: 'act_now', also: [] });
  expect(verdict.consequence).toContain('The cause. The remedy.');
});
