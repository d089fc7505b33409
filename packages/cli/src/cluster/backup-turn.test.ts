import { expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { LAG_ALERT_SECONDS } from '@proxpanel/failover/blockers/promotion-blockers';
import { MAX_LAG_BYTES } from '@proxpanel/failover/operations/plans';
import { findBackupTurn } from './backup-turn.ts';

const node = { version: '2.3.0', status: 'online', replication_lag_bytes: 0, replication_lag_seconds: 0 };
const statusOf = ({ self = {}, main = {}, ...rest }) => ({
  server: { version: '2.3.0' },
  database: { state: 'recovery' },
  nodes: [
    { ...node, id: 1, is_main: true, is_self: false, ...main },
    { ...node, id: 2, is_main: false, is_self: true, ...self },
  ],
  operation: null,
  divergence: null,
  join: null,
  ...rest,
});
const nobody = (why: string, waitMs: number) => ({
  as: 'nobody',
  why: expect.stringContaining(why) as unknown,
  waitMs,
});

test.each([
  ['a secondary that follows', {}, { as: 'secondary' }],
  [
    'one that is a little behind',
    { self: { replication_lag_seconds: LAG_ALERT_SECONDS, replication_lag_bytes: MAX_LAG_BYTES } },
    { as: 'secondary' },
  ],
  ['beside a removed member', { main: { status: 'removed', version: '2.2.0' } }, { as: 'secondary' }],
  ['main, also in an update', { database: { state: 'writable' }, main: { version: '2.2.0' } }, { as: 'main' }],
  ['a role change', { operation: { state: 'running' }, database: { state: 'writable' } }, nobody('changing', 180_000)],
  ['a diverged server', { divergence: {} }, nobody('diverged', 0)],
  ['a clone', { join: { finished: false } }, nobody('its copy', 0)],
  ['a main that is still read-only', { self: { is_main: true } }, nobody('does not follow', 180_000)],
  ['a main whose PostgreSQL is down', { self: { is_main: true }, database: { state: 'down' } }, { as: 'main' }],
  ['no WAL', { self: { status: 'late' } }, nobody('does not follow', 180_000)],
  ['another version', { main: { version: '2.2.0' } }, nobody('versions', 45_000)],
  [
    'a second too far behind',
    { self: { replication_lag_seconds: LAG_ALERT_SECONDS + 1 } },
    nobody('far behind', 180_000),
  ],
  ['a byte too far behind', { self: { replication_lag_bytes: MAX_LAG_BYTES + 1 } }, nobody('far behind', 180_000)],
  ['an unknown lag', { self: { replication_lag_bytes: null } }, nobody('far behind', 180_000)],
])('%s', (_name, changes, turn) => {
  expect(findBackupTurn(statusOf(changes) as unknown as ClusterStatus)).toEqual(turn);
});
