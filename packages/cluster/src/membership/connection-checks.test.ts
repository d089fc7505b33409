import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import {
  checkClock,
  checkDatabasePort,
  checkDiskSpace,
  checkLimits,
  checkPanelVersion,
  checkPostgresVersion,
  checkRoundTrip,
} from './connection-checks.ts';

const limits = {
  max_connections: 100,
  max_worker_processes: 8,
  max_wal_senders: 10,
  max_prepared_transactions: 0,
  max_locks_per_transaction: 64,
};

test('a round trip over 50 ms passes with a warning', () => {
  expect(checkRoundTrip('http://main', 50)).toMatchObject({ ok: true, warning: false, latency_ms: 50 });
  expect(checkRoundTrip('http://main', 50.1)).toMatchObject({
    ok: true,
    warning: true,
    fix: expect.any(String) as string,
  });
});

test('another panel version passes with a warning if it is compatible, and else fails', () => {
  expect(checkPanelVersion('1.2.0', '1.2.0')).toMatchObject({ ok: true, warning: false });
  expect(checkPanelVersion('1.2.0', '1.3.0')).toMatchObject({
    ok: true,
    warning: true,
    detail: 'Main runs panel version 1.3.0, this server 1.2.0. They can work together.',
  });
  expect(checkPanelVersion('1.2.0', '2.0.0')).toMatchObject({
    ok: false,
    detail: 'Main runs panel version 2.0.0, this server 1.2.0.',
  });
});

test('only the major version of PostgreSQL has to be equal', () => {
  expect(checkPostgresVersion(150_002, 150_018, null).ok).toBe(true);
  expect(checkPostgresVersion(140_010, 150_018, null)).toMatchObject({
    ok: false,
    detail: expect.stringContaining('15') as string,
  });
  expect(checkPostgresVersion(null, 150_018, null).ok).toBe(false);
});

test('a version that nobody tried is refused; the admin may allow exactly this one, if it is newer', () => {
  const detail = 'This panel was not tried with PostgreSQL 99.';
  expect(checkPostgresVersion(990_001, 990_002, null)).toMatchObject({ ok: false, detail });
  expect(checkPostgresVersion(990_001, 990_002, 98)).toMatchObject({ ok: false, detail });
  expect(checkPostgresVersion(990_001, 990_002, 99)).toMatchObject({ ok: true, warning: true, detail });
  expect(checkPostgresVersion(990_001, 150_018, 99).ok).toBe(false);
  expect(checkPostgresVersion(140_010, 140_011, 14).ok).toBe(false);
});

test('clocks a second apart pass, half a minute warns, an hour fails and says which way', () => {
  expect(checkClock(900)).toMatchObject({ ok: true, warning: false });
  expect(checkClock(-30_000)).toMatchObject({ ok: true, warning: true });
  expect(checkClock(3_600_000)).toMatchObject({ ok: false, detail: "This server's clock is 60 min behind main's." });
  expect(checkClock(-34_560_000_000)).toMatchObject({
    ok: false,
    detail: "This server's clock is 400 days ahead of main's.",
  });
});

test('the disk must hold main’s database and a fifth more; an unknown disk warns', () => {
  expect(checkDiskSpace(1_200, 1_000).ok).toBe(true);
  expect(checkDiskSpace(1_199, 1_000)).toMatchObject({
    ok: false,
    fix: expect.stringContaining('Free at least') as string,
  });
  expect(checkDiskSpace(null, 1_000)).toMatchObject({ ok: true, warning: true });
});

test('a limit below main’s is named with both values, because the standby would not start', () => {
  expect(checkLimits(limits, limits).ok).toBe(true);
  expect(checkLimits({ ...limits, max_connections: 200 }, limits).ok).toBe(true);
  expect(checkLimits({ ...limits, max_connections: 50 }, limits)).toMatchObject({
    ok: false,
    detail: 'max_connections is 50 here and 100 on main.',
  });
});

test('a port that does not answer fails with the knock’s own sentence', async () => {
  const refused = Promise.reject(new Fault('MAIN_UNREACHABLE', 'main:5432 refuses the connection.'));
  expect(await checkDatabasePort(refused, 'main:5432')).toMatchObject({
    ok: false,
    detail: 'main:5432 refuses the connection.',
  });
});
