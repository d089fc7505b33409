import { readFile } from 'node:fs/promises';
import type { MonitoringFacts } from '@proxpanel/cluster/status/read-monitoring';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { createExporter } from './exporter.ts';

const facts: MonitoringFacts = {
  version: '2.1.0',
  role: 'main',
  takesWrites: false,
  databaseState: 'down',
  redisState: 'main',
  membership: { cluster_id: 'c', node_id: 1, term: 3, last_failover: null },
  nodes: [],
  secondaries: [],
  slots: [],
  arbiter: null,
  areConfirmedWritesSafe: undefined,
  conditions: [],
  radius: undefined,
  deliveries: { delivered: 4, retry: 2, final: 0, queued: 1 },
  promotions: [],
  lastWriteGapMs: null,
};
const render = (changes: Partial<MonitoringFacts> = {}) => createExporter(0).render({ ...facts, ...changes });

test('an unknown value is absent, and a known 0 is present', async () => {
  const text = await render({ membership: null });
  expect(text).not.toMatch(/^proxpanel_(term|last_|lease_|arbiter_|radius_|replication_|slot_|confirmed_)/m);
  expect(text).toContain('\nproxpanel_writable 0\n');
  expect(text).toContain('\nproxpanel_failovers_total 0\n');
});

test('the holder of the lease is unknown while the arbiter is away', async () => {
  const arbiter = { sentence: '', lease_node_id: 1, lease_ttl_ms: 9_000, deadline_in_ms: 4_500, guard_alive: true };
  const held = await render({ arbiter: { ...arbiter, state: 'ok' } });
  expect(held).toContain('\nproxpanel_lease_held 1\n');
  expect(held).toContain('\nproxpanel_lease_remaining_seconds 4.5\n');
  const away = await render({ arbiter: { ...arbiter, state: 'away' } });
  expect(away).toContain('\nproxpanel_arbiter_up 0\n');
  expect(away).not.toContain('\nproxpanel_lease_held');
});

test.each([
  ['answering', '1'],
  ['no_database', '0'],
  ['silent', '0'],
  ['unknown', undefined],
  ['off', undefined],
] as const)('RADIUS in the state %s is up: %s', async (state, up) => {
  const spool = { bytes: 10, age_ms: 2_000, set_aside_records: 0 };
  const text = await render({
    radius: { state, spool, ports: null, sentence: '', node_id: 1, name: 'a', is_self: true, is_spool_late: false },
  });
  expect(/^proxpanel_radius_up (.*)/m.exec(text)?.[1]).toBe(up);
  expect(text).toContain('\nproxpanel_radius_spool_age_seconds 2\n');
});

test('deliveries are counted by outcome', async () => {
  const text = await render();
  expect(text).toContain('\nproxpanel_notification_attempts_total{outcome="retry"} 2\n');
  expect(text).toContain('\nproxpanel_notifications_queued 1\n');
});

test('a failover since the start counts once, also after its file is deleted', async () => {
  const exporter = createExporter(Date.parse('2025-01-01'));
  const stored = ['2026-01-01', '2024-01-01'].map(
    (at) => ({ id: at, kind: 'automatic_failover', finished_at: at }) as Operation,
  );
  for (const promotions of [stored, stored, []]) {
    expect(await exporter.render({ ...facts, promotions })).toContain('\nproxpanel_failovers_total 1\n');
  }
});

test('the manual lists exactly the metrics, and rules and dashboard use no others', async () => {
  const namesIn = async (path: string) => {
    const text = await readFile(new URL(`../../../../${path}`, import.meta.url), 'utf8');
    return (text.match(/proxpanel_\w+/g) ?? []).map((name) => name.replace(/_bucket$/, ''));
  };
  const exported = (await render()).match(/(?<=^# TYPE )\w+/gm);
  expect(new Set(await namesIn('docs/monitoring.md'))).toEqual(new Set(exported));
  for (const path of ['ops/prometheus/alerts.yaml', 'ops/grafana/cluster.json']) {
    expect(exported).toEqual(expect.arrayContaining(await namesIn(path)));
  }
});
