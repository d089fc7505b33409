import { usualCommands as commands } from '@proxpanel/contracts/messages/host-commands';
import { expect, test } from 'vitest';
import { describeFindings, exitCodeOf } from './finding.ts';
import type { DatabaseFacts } from '@proxpanel/cluster/ports/diagnostics-ports';
import { evaluateDatabaseFacts } from './database-checks.ts';
import { evaluateHost } from './host-checks.ts';
import { parseUnits, type HostFacts } from './inspect-host.ts';

const disk = { usedPercent: 40, freeBytes: 50_000_000_000 };
const database: DatabaseFacts = {
  inRecovery: false,
  hasChecksums: true,
  dataDisk: disk,
  walDisk: disk,
  hbaErrors: [],
  foreignCollations: [],
  oldData: [],
  slots: [{ name: 'replica_2', active: true, lost: false, keptBytes: 0 }],
};
const host: HostFacts = {
  stateDisk: disk,
  openFiles: [],
  clockIsSet: true,
  control: 'pg_ctlcluster',
  runScripts: true,
  container: null,
  units: [{ name: 'proxpanel.service', startsAtBoot: true, runs: true, restarts: true, stopSeconds: 150 }],
};
const badOf = (findings: ReturnType<typeof evaluateHost>) => findings.filter(({ state }) => state !== 'ok');

test('a healthy server has no fault', () => {
  expect(badOf([...evaluateDatabaseFacts(database, commands), ...evaluateHost(host, commands)])).toEqual([]);
});

const kept = { active: false, lost: false, keptBytes: 5_000_000_000 };
test.each<[string, Partial<DatabaseFacts>, string]>([
  ['warning', { walDisk: { usedPercent: 90, freeBytes: 1 } }, 'WAL is 90 % full'],
  ['fault', { dataDisk: { usedPercent: 99, freeBytes: 1 } }, 'the data is 99 % full'],
  ['fault', { dataDisk: { ...disk, inodes: { usedPercent: 99, free: 7 } } }, '99 % of its inodes'],
  ['warning', { slots: [{ name: 'old_backup', ...kept }] }, "pg_drop_replication_slot('old_backup')"],
  ['warning', { inRecovery: true, slots: [{ name: 'barman', ...kept, keptBytes: 1 }] }, "slot('barman')"],
  ['fault', { slots: [{ name: 'replica_2', ...kept, lost: true }] }, 'Copy main again'],
  ['fault', { hbaErrors: ['line 3: nonsense'] }, 'line 3'],
  ['fault', { foreignCollations: [{ database: 'proxpanel', collations: [] }] }, 'REINDEX'],
  ['fault', { foreignCollations: [{ database: 'host=x', collations: [] }] }, '-d NAME'],
  ['fault', { foreignCollations: [{ database: 'shop', collations: ['"a; b"'] }] }, 'COLLATION NAME'],
  ['warning', { oldData: [{ path: '/data.before-join-1', bytes: 3_000_000_000 }] }, '3.0 GB'],
])('PostgreSQL: a %s for %j', (state, changes, text) => {
  const bad = badOf(evaluateDatabaseFacts({ ...database, ...changes }, commands));
  expect(bad).toMatchObject([{ state }]);
  expect(describeFindings(bad)).toContain(text);
});

test('missing data checksums are named with a remedy, and change no exit code', () => {
  const findings = evaluateDatabaseFacts({ ...database, hasChecksums: false }, commands);
  expect(describeFindings(findings)).toMatch(/checksums are off.*\n.*#turning-on-data-checksums/);
  expect(exitCodeOf(findings)).toBe(0);
});

test('a secondary keeps slots for a role change, and nobody reads them', () => {
  const slots = [{ name: 'replica_1', ...kept }];
  expect(badOf(evaluateDatabaseFacts({ ...database, slots, inRecovery: true }, commands))).toEqual([]);
});

const container = { name: 'proxpanel-db', hasInit: true, restarts: true, stopSeconds: 300 };
test.each<[string, Partial<HostFacts>, string]>([
  ['fault', { openFiles: ['/etc/proxpanel/panel.env'] }, 'chmod o= /etc/proxpanel/panel.env'],
  ['warning', { clockIsSet: false }, 'set-ntp'],
  ['fault', { control: null }, 'POSTGRES_CONTROL'],
  ['warning', { runScripts: false }, 'RUN_SCRIPTS=true'],
  ['warning', { container: { ...container, hasInit: false } }, 'init: true'],
  ['fault', { container: { ...container, restarts: false } }, 'docker update'],
  ['warning', { container: { ...container, stopSeconds: 10 } }, 'stop_grace_period'],
])('the host: a %s for %j', (state, changes, text) => {
  const bad = badOf(evaluateHost({ ...host, ...changes }, commands));
  expect(bad).toMatchObject([{ state }]);
  expect(describeFindings(bad)).toContain(text);
});

test('units are read as systemctl prints them', () => {
  const text = `TimeoutStopUSec=2min 30s
Restart=always
Id=proxpanel.service
LoadState=loaded
ActiveState=active
UnitFileState=enabled

Id=redis-server.service
LoadState=not-found
ActiveState=inactive

TimeoutStopUSec=infinity
Restart=no
Id=postgresql.service
LoadState=loaded
ActiveState=inactive
UnitFileState=disabled
`;
  const units = parseUnits(text);
  expect(units).toEqual([
    { name: 'proxpanel.service', startsAtBoot: true, runs: true, restarts: true, stopSeconds: 150 },
    { name: 'postgresql.service', startsAtBoot: false, runs: false, restarts: false, stopSeconds: null },
  ]);
  const findings = evaluateHost({ ...host, units }, commands);
  expect(badOf(findings).map(({ fix }) => fix)).toEqual([
    'systemctl enable postgresql.service',
    'systemctl start postgresql.service',
  ]);
  expect(exitCodeOf(findings)).toBe(2);
});
