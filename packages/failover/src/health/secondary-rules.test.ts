/** Tests what the verdict says of the copies, and of what runs beside them. Neighbouring rows of a table differ in one fact. */
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { describe, expect, test } from 'vitest';
import { copyFacts, mainFacts, operationFacts, secondaryFacts } from '../testing/test-verdict-facts.ts';
import type { ArbiterVerdictFacts, CopyFacts, VerdictFacts } from './facts.ts';
import { evaluateVerdict } from './verdict.ts';

type Case = readonly [what: string, facts: VerdictFacts, expected: Partial<Finding>];
const copies = (...all: readonly Partial<CopyFacts>[]) => ({
  copies: all.map((changes, index) => copyFacts({ nodeId: index + 2, name: `S${String(index + 2)}`, ...changes })),
});
const { takeOver } = mainFacts();
const off = { takeOver: { ...takeOver, isOn: false } };
const silent = { silentMs: 120_000, answers: false, streams: false, lagSeconds: null } as const;
const DAY_MS = 86_400_000;
const HOUR_MS = 3_600_000;

describe('who could take over', () => {
  const nobody = 'nobody_can_take_over';

  test.each<Case>([
    ['the only copy is silent', mainFacts({ ...off, ...copies(silent) }), { code: nobody }],
    [
      'it is silent for a moment less',
      mainFacts({ ...off, ...copies({ ...silent, silentMs: 119_999 }) }),
      { code: 'auto_off' },
    ],
    [
      'one is silent, the other is behind',
      mainFacts({ ...off, ...copies(silent, { lagSeconds: 9 }) }),
      { code: 'behind' },
    ],
    ['one is behind, the other is good', mainFacts(copies({ lagSeconds: 9 }, {})), { code: 'protected' }],
    ['it is behind by the limit', mainFacts(copies({ lagSeconds: 5 })), { code: 'protected' }],
    ['it is behind by more', mainFacts(copies({ lagSeconds: 5.1 })), { code: 'behind' }],
    ['a secondary does not evaluate this', secondaryFacts({ ...off, ...copies(silent) }), { code: 'auto_off' }],
    [
      'one catches up, the other is good',
      mainFacts(copies({ isCatchingUp: true, lagSeconds: null }, {})),
      { code: 'protected' },
    ],
    [
      'it catches up, nobody knows from where',
      mainFacts(copies({ isCatchingUp: true, lagSeconds: null, lagBytes: null })),
      { code: 'catching_up', sentence: 'S2 is catching up.' },
    ],
    [
      'it is copied, nobody knows how long',
      mainFacts(copies({ joining: 'copying', percentCopied: 41.6 })),
      { code: 'cloning', sentence: "Copying Beirut DC1's database to S2: 42 %." },
    ],
  ])('%s', (_what, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });
});

describe('how far a copy is behind', () => {
  test.each<Case>([
    ['30 s', mainFacts(copies({ lagSeconds: 30, lagBytes: 1_000 })), { sentence: 'S2 is behind: 30 s (1.0 kB).' }],
    [
      'more than that',
      mainFacts(copies({ lagSeconds: 31, lagBytes: 1_000 })),
      { sentence: 'S2 is far behind: 31 s (1.0 kB).' },
    ],
    ['without a size', mainFacts(copies({ lagSeconds: 31, lagBytes: null })), { sentence: 'S2 is far behind: 31 s.' }],
  ])('%s', (_what, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });

  test.each([
    [0.05, /^S2 falls further behind\./],
    [0.04, /^If Beirut DC1 is lost/],
    [-0.04, /^If Beirut DC1 is lost/],
    [-0.05, /^S2 is catching up, about 3 min left\./],
  ])('a lag that changes by %d s in each second', (lagTrend, says) => {
    const { consequence } = evaluateVerdict(mainFacts(copies({ lagSeconds: 9, lagTrend })), () => null);
    expect(consequence).toMatch(says);
  });
});

describe('the disk of main', () => {
  const fills = 'wal_fills_disk';
  const lasts = (...times: readonly (number | null)[]) =>
    mainFacts(copies(...times.map((diskFullInMs) => ({ diskFullInMs }))));
  const kept = (diskFullInMs: number | null) => mainFacts({ ...off, ...copies({ ...silent, diskFullInMs }) });

  test.each<Case>([
    ['is full in a day', lasts(DAY_MS), { code: 'protected' }],
    ['is full before that', lasts(DAY_MS - 1), { code: fills, level: 'at_risk' }],
    ['is full in an hour', lasts(HOUR_MS), { code: fills, level: 'at_risk' }],
    ['is full within the hour', lasts(HOUR_MS - 1), { code: fills, level: 'act_now' }],
    [
      'is filled by two copies: the first one to fill it counts',
      lasts(5 * HOUR_MS, 3 * HOUR_MS),
      { params: { other: 'S3', full_in_ms: 3 * HOUR_MS } },
    ],
    ['is filled by one of two', lasts(null, 3 * HOUR_MS), { params: { other: 'S3' } }],
    ['is filled by the other one', lasts(3 * HOUR_MS, null), { params: { other: 'S2' } }],
    ['keeps WAL for a silent copy', kept(DAY_MS), { params: { full_in_ms: DAY_MS } }],
    ['does so for less than a day: its own finding says that', kept(DAY_MS - 1), { params: { full_in_ms: null } }],
    ['is in no known danger', kept(null), { params: { full_in_ms: null } }],
  ])('%s', (_, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });
});

describe('the database of a copy is down', () => {
  const down = { databaseState: 'down', ...copies({ streams: null, lagSeconds: null }) } as const;

  test.each<Case>([
    ['it is no copy now', secondaryFacts(down), { code: 'copy_down' }],
    ['it is still being copied', secondaryFacts({ ...down, ...copies({ joining: 'copying' }) }), { code: 'cloning' }],
    [
      'it is that of main, which another operation restarts',
      mainFacts({ ...down, mainsDatabase: 'down', operation: operationFacts({ kind: 'rejoin' }) }),
      { code: 'starting' },
    ],
  ])('%s', (_what, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });
});

describe('versions', () => {
  const differ = 'versions_differ';

  test.each<Case>([
    ['main is older', mainFacts(copies({ version: '3.0.0' })), { code: differ, params: { next: 'Beirut DC1' } }],
    ['a copy is older', mainFacts(copies({ version: '1.0.0' })), { code: differ, params: { next: 'S2' } }],
    [
      'main and a copy are older: main comes last',
      mainFacts(copies({ version: '3.0.0' }, { version: '2.4.1' })),
      { code: differ, params: { next: 'S3' } },
    ],
    ['that of main is not known', mainFacts(copies({ version: '3.0.0', mainsVersion: null })), { code: 'protected' }],
    ['that of the copy is not known', mainFacts(copies({ version: null })), { code: 'protected' }],
  ])('%s', (_, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });
});

describe('the next step', () => {
  const script = { joining: 'script', streams: null } as const;
  const restart = { restart: { command: 'systemctl restart postgresql' } };
  const hold = { actor: 'karim', reason: 'new disks', leftMs: 60_000 };
  const noSecond = 'main_without_second';

  test.each<Case>([
    [
      'the join script of one of two',
      mainFacts(copies({ ...script, scriptCommand: 'bash x' }, script)),
      { act: { code: 'copy_command' } },
    ],
    ['a join script that only its server knows', mainFacts(copies(script)), { code: 'script_waits', act: null }],
    [
      'a restart before a second server can join',
      mainFacts({ copies: [], ...restart }),
      { code: 'restart_needed', act: { code: 'copy_command' } },
    ],
    [
      'such a restart without a known command',
      mainFacts({ copies: [], restart: { command: null } }),
      { code: 'restart_needed', act: null },
    ],
    ['none: a second server has joined already', mainFacts(restart), { code: 'protected' }],
    ['none: this server is no main', mainFacts({ ...restart, role: 'standalone', copies: [] }), { code: 'standalone' }],
    [
      'a second server, not the end of a hold',
      mainFacts({ copies: [], takeOver: { ...takeOver, hold } }),
      { code: noSecond },
    ],
    ['a second server, not automatic failover', mainFacts({ copies: [], ...off }), { code: noSecond }],
    [
      'none: a secondary has heard of nobody yet',
      secondaryFacts({ copies: [] }),
      { code: 'starting', act: null, params: { other: 'Tripoli DC2', waits_for: 'others' } },
    ],
  ])('%s', (_, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });
});

describe('the arbiter', () => {
  const arbiter: ArbiterVerdictFacts = { state: 'away', guardAlive: true, beside: null };
  const deadGuard = { arbiter: { ...arbiter, state: 'ok', guardAlive: false } } as const;

  test.each<Case>([
    [
      'is away, says a secondary',
      secondaryFacts({ arbiter }),
      { consequence: 'Beirut DC1 may write only as long as every secondary promises to wait.' },
    ],
    [
      'is away, says main',
      mainFacts({ arbiter }),
      { consequence: 'Beirut DC1 may write only as long as Tripoli DC2 promises to wait.' },
    ],
    ['needs a guard beside main', mainFacts(deadGuard), { code: 'guard_dead' }],
    [
      'needs none while there is no second server',
      mainFacts({ ...deadGuard, copies: [] }),
      { code: 'main_without_second' },
    ],
  ])('%s', (_what, facts, expected) => {
    expect(evaluateVerdict(facts, () => null)).toMatchObject(expected);
  });
});
