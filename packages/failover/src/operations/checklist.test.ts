import { expect, test } from 'vitest';
import { evaluateAfterFailover, type AfterFailoverFacts, type OldMainFacts, type RouterFacts } from './checklist.ts';

const AT = '2026-11-28T01:14:06Z';
const facts: AfterFailoverFacts = {
  address: '10.0.0.2',
  writes: { allowed: true, sentence: 'Writes are accepted.', tookWriteAt: AT },
  redis: { isMain: true, sentence: 'Redis takes writes.' },
  oldMain: { name: 'Beirut DC1', state: 'follows', heardAt: AT, keptRows: 0 },
  hasSameImages: true,
  hadBackups: true,
  backup: null,
  isBackupScheduled: false,
  backupCommand: 'proxpanel-cluster backup-done',
  name: { name: 'panel.example.net', addresses: ['10.0.0.2'], fault: null, server: null, isPassedOn: false },
  certificate: { daysLeft: 71, isDue: false, name: 'panel.example.net', isForName: true },
  routers: null,
};
const router: RouterFacts = {
  id: 3,
  name: 'Tower 3',
  command: '/radius set …',
  countedFrom: AT,
  hasAsked: true,
  isCertainlyHere: true,
};

/** Returns `kind: code`, with a `+` if the line is done. */
function evaluated(changes: Partial<AfterFailoverFacts>): string[] {
  return evaluateAfterFailover({ ...facts, ...changes }).map(
    ({ key, code, isDone }) => `${key}: ${code}${isDone ? ' +' : ''}`,
  );
}

test('rows that only the old main had are for a person, until somebody has looked at them', () => {
  const evaluateRows = (keptRows: number) =>
    evaluateAfterFailover({ ...facts, oldMain: { name: 'Beirut DC1', state: 'follows', heardAt: AT, keptRows } })
      .filter(({ kind }) => kind === 'kept_rows')
      .map(({ sentence, isDone, isByHand }) => [sentence, isDone, isByHand]);
  expect(evaluateRows(0)).toEqual([]);
  expect(evaluateRows(1)).toEqual([['The new main lacks one row of Beirut DC1.', false, true]]);
  expect(evaluateRows(12)).toEqual([['The new main lacks 12 rows of Beirut DC1.', false, true]]);
});

test('everything that a server can know ends by itself, the rest is for a person', () => {
  expect(evaluated({ routers: [router] })).toEqual([
    'writes: accepted +',
    'redis: main +',
    'dns: leads_here +',
    'certificate: good +',
    'router:3: asks_here +',
    'uploads: same +',
    'old_main: follows +',
    'backup: by_hand',
    'tell: by_hand',
  ]);
});

test('a line without facts is left out; the name of the panel is asked for', () => {
  const none = { oldMain: null, hasSameImages: null, certificate: null, name: null };
  expect(evaluated(none)).toEqual([
    'writes: accepted +',
    'redis: main +',
    'dns: no_name',
    'backup: by_hand',
    'tell: by_hand',
  ]);
});

test('a cluster without routers or backups has no task for them', () => {
  expect(evaluated({ routers: [], hadBackups: false }).filter((line) => /^(router|backup)/.test(line))).toEqual([]);
});

test('the line that overwrites all entries of a router is always labelled', () => {
  const routers = [
    { ...router, hasAsked: false },
    { ...router, isCertainlyHere: false },
  ];
  const lines = evaluateAfterFailover({ ...facts, oldMain: null, routers }).filter(({ kind }) => kind === 'router');
  expect(lines.map(({ sentence }) => sentence.includes('Only if it has a single RADIUS entry'))).toEqual([true, true]);
});

test('a router may go on asking the old main once that one follows', () => {
  const routers = [{ ...router, isCertainlyHere: false }];
  expect(evaluated({ routers })).toContain('router:3: asks_one +');
  const oldMain = { name: 'Beirut DC1', state: 'diverged', heardAt: null, keptRows: 0 } as const;
  expect(evaluated({ routers, oldMain })).toContain('router:3: asks_one');
});

test.each([
  [false, 'Run your backup script'],
  [true, 'Wait for the next scheduled one'],
])('the backup task has the command that ends it (scheduled: %s)', (isBackupScheduled, advice) => {
  const backup = evaluateAfterFailover({ ...facts, isBackupScheduled }).find(({ kind }) => kind === 'backup');
  expect(backup).toMatchObject({ command: 'proxpanel-cluster backup-done', isByHand: true, isDone: false });
  expect(backup?.sentence).toContain(advice);
});

test.each<[string, Partial<AfterFailoverFacts>]>([
  ['writes: refused', { writes: { allowed: false, sentence: 'The gate is shut.', tookWriteAt: AT } }],
  ['redis: not_main', { redis: { isMain: false, sentence: 'Redis follows.' } }],
  [
    'dns: leads_elsewhere',
    { name: { name: 'a.b', addresses: ['10.0.0.1'], fault: null, server: 'Beirut DC1', isPassedOn: false } },
  ],
  [
    'dns: unresolved',
    { name: { name: 'a.b', addresses: [], fault: 'DNS does not know it.', server: null, isPassedOn: false } },
  ],
  ['certificate: ends_soon', { certificate: { daysLeft: 20, isDue: true, name: 'a.b', isForName: true } }],
  ['certificate: ended', { certificate: { daysLeft: -1, isDue: true, name: null, isForName: null } }],
  ['certificate: other_name', { certificate: { daysLeft: 71, isDue: false, name: 'a.b', isForName: false } }],
  ['uploads: differs', { hasSameImages: false }],
  ['router:3: not_heard', { routers: [{ ...router, hasAsked: false }] }],
  ['router:3: asks_one', { oldMain: null, routers: [{ ...router, isCertainlyHere: false }] }],
])('%s is left to do', (line, changes) => {
  expect(evaluated(changes)).toContain(line);
});

test('the old main is settled once it is a copy of this server or main again, and not before', () => {
  const states = ['silent', 'returned', 'copying', 'diverged', 'follows', 'main'] as const;
  const isDone = (state: OldMainFacts['state']) =>
    evaluated({ oldMain: { name: 'Beirut DC1', state, heardAt: null, keptRows: 0 } }).includes(`old_main: ${state} +`);
  expect(states.filter(isDone)).toEqual(['follows', 'main']);
});

test('a name that leads to a load balancer is right if that one has found the new main', () => {
  const name = { name: 'a.b', addresses: ['10.0.0.9'], fault: null, server: null };
  expect(evaluated({ name: { ...name, isPassedOn: true } })).toContain('dns: passed_on +');
  expect(evaluated({ name: { ...name, isPassedOn: false } })).toContain('dns: leads_elsewhere');
});

const named = { name: 'panel.example.net', addresses: ['10.0.0.1'], fault: null, server: null, isPassedOn: false };

test.each<[kind: string, changes: Partial<AfterFailoverFacts>, sentence: RegExp]>([
  ['backup', { backup: { tool: 'pgbackrest', server: 'Tripoli' } }, /^pgbackrest has made a backup on "Tripoli"/],
  ['old_main', { oldMain: { name: 'Beirut', state: 'silent', heardAt: AT, keptRows: 0 } }, /^Silent since /],
  ['old_main', { oldMain: { name: 'Beirut', state: 'silent', heardAt: null, keptRows: 0 } }, /^Silent\. /],
  ['uploads', {}, /that Beirut DC1 had\.$/],
  ['uploads', { oldMain: null }, /that the old main had\.$/],
  ['dns', { name: named }, /leads to 10\.0\.0\.1, and the new main is 10\.0\.0\.2\.$/],
  ['dns', { name: { ...named, server: 'Beirut' } }, /^panel\.example\.net leads to 10\.0\.0\.1 \(Beirut\), /],
  ['certificate', {}, /^For panel\.example\.net, 71 days left\.$/],
  ['certificate', { certificate: { daysLeft: 71, isDue: false, name: 'a.b', isForName: null } }, /^71 days left\.$/],
  ['certificate', { certificate: { daysLeft: 71, isDue: false, name: null, isForName: true } }, /^71 days left\.$/],
  ['certificate', { certificate: { daysLeft: 9, isDue: false, name: null, isForName: null } }, /^9 days left\.$/],
  ['certificate', { certificate: { daysLeft: 20, isDue: true, name: null, isForName: null } }, /^Only 20 days left\.$/],
  ['certificate', { certificate: { daysLeft: 0, isDue: true, name: null, isForName: null } }, /^Only 0 days left\.$/],
  ['certificate', { certificate: { daysLeft: -1, isDue: true, name: null, isForName: null } }, /has ended\.$/],
  ['certificate', { certificate: { daysLeft: 71, isDue: false, name: 'a.b', isForName: false } }, /is not for a\.b\.$/],
  [
    'certificate',
    { certificate: { daysLeft: 71, isDue: false, name: null, isForName: false } },
    /is not for this name\.$/,
  ],
])('the line %s, with %j, says %s', (kind, changes, sentence) => {
  const line = evaluateAfterFailover({ ...facts, ...changes }).find((each) => each.kind === kind);
  expect(line?.sentence).toMatch(sentence);
});

test('a backup since the failover settles its line', () => {
  expect(evaluated({ backup: { tool: 'pgbackrest', server: 'Tripoli' } })).toContain('backup: made +');
});

test('a person may tick off what no server can know for certain, and only that', () => {
  const lines = evaluateAfterFailover({ ...facts, routers: [router] });
  const byHand = lines.filter(({ isByHand }) => isByHand).map(({ kind }) => kind);
  expect(byHand).toEqual(['dns', 'certificate', 'router', 'uploads', 'backup', 'tell']);
  expect(lines.find(({ kind }) => kind === 'dns')?.name).toBe('panel.example.net');
  expect(evaluateAfterFailover({ ...facts, name: null }).find(({ kind }) => kind === 'dns')?.name).toBeNull();
});
