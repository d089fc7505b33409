/** A real Prometheus watches a pair, with the manual's configuration and the shipped rules. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startDaemon } from '@proxpanel/testbed/daemon';
import { reservePort } from '@proxpanel/testbed/free-port';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import { readProcess, signalProcess } from '@proxpanel/testbed/processes';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { promoteWhenLost } from '../support/promotions.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

const ROOT = join(import.meta.dirname, '../../../..');
let pair: Pair;
let prometheus: PanelClient;
let token: string;

beforeAll(async () => {
  pair = await makePair({ control: true });
  const panel = panelOf(pair, pair.one);
  const body = { name: 'prometheus', scopes: ['metrics'], own_password: pair.one.adminPassword };
  ({ token } = await panel.expectOk(panel.post<{ token: string }>('/api/cluster/tokens', body)));
  const { workspace } = pair.testbed;
  const cwd = workspace.makeDirectory('prometheus');
  const example = blockNamed('prometheus-job');
  const targets = JSON.stringify([pair.one, pair.other].map(({ url }) => new URL(url).host));
  const job = example.replace(/targets: .*/, `targets: ${targets}`).replace('15s', '2s');
  expect(job).toContain(targets);
  writeFileSync(join(cwd, 'prometheus.yml'), `global: { evaluation_interval: 1s }\n${job}`);
  writeFileSync(join(cwd, 'proxpanel.token'), `${token}\n`);
  copyFileSync(join(ROOT, 'ops/prometheus/alerts.yaml'), join(cwd, 'alerts.yaml'));
  const port = await reservePort();
  workspace.recordReservation(port);
  const address = `127.0.0.1:${String(port.value)}`;
  await startDaemon(
    ['prometheus', '--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`],
    { name: 'Prometheus', workspace, cwd, environment: { PATH: process.env['PATH'] ?? '' }, logPath: join(cwd, 'log') },
  );
  prometheus = new PanelClient(`http://${address}`);
  await waitForSeries('sum(up) == 2');
}, 180_000);

afterAll(() => pair.testbed.dispose());

async function query(expression: string): Promise<unknown[]> {
  const path = `/api/v1/query?query=${encodeURIComponent(expression)}`;
  return (await prometheus.expectOk(prometheus.get<{ data: { result: unknown[] } }>(path))).data.result;
}

async function waitForSeries(expression: string): Promise<void> {
  await waitFor(() => query(expression), {
    describe: expression,
    until: (series) => series.length > 0,
    intervalMs: 250,
    deadlineMs: 90_000,
  });
}

function scrape(server: TestServer): Promise<string> {
  const client = server.panel();
  return client.expectOk(client.get<string>('/metrics', { headers: { authorization: `Bearer ${token}` } }));
}

const on = ({ url }: TestServer): string => `instance="${new URL(url).host}"`;

/** Throws if promtool finds a problem. */
const promtool = (args: string[], input = ''): string =>
  execFileSync('promtool', args, { cwd: join(ROOT, 'ops/prometheus'), input, encoding: 'utf8', timeout: 60_000 });

test('promtool accepts the metrics, the rules and their tests', async () => {
  for (const server of [pair.one, pair.other]) expect(promtool(['check', 'metrics'], await scrape(server))).toBe('');
  expect(promtool(['check', 'rules', 'alerts.yaml'])).toContain('SUCCESS');
  expect(promtool(['test', 'rules', 'alerts.test.yaml'])).toContain('SUCCESS');
});

test('a scrape needs a token or a session, and no typed path becomes a label', async () => {
  const panel = panelOf(pair, pair.one);
  expect((await pair.one.panel().get('/metrics')).status).toBe(401);
  await panel.get('/api/mistyped');
  await panel.get('/api/cluster/operations/mistyped');
  const text = await panel.expectOk(panel.get<string>('/metrics'));
  expect(text).toContain('route="/api/cluster/operations/:id"');
  expect(text).toContain('{method="other",route="other",status="404"} 1');
  expect(text).not.toContain('mistyped');
});

test('a switchover shows in the metrics, and fires no alert', { tags: 'long', timeout: 180_000 }, async () => {
  await waitForOperation(pair, pair.one, await askToSwitch(pair, pair.other));
  await waitUntilSettled(pair);
  await waitForSeries(`proxpanel_switchovers_total{${on(pair.other)}} == 1`);
  await waitForSeries(`proxpanel_slot_active{${on(pair.other)}} == 1`);
  await waitForSeries('count(proxpanel_last_write_gap_seconds > 0) == 2');
  await waitForSeries('absent(ALERTS{severity="critical"})');
  expect(await query('sum(proxpanel_switchovers_total + proxpanel_failovers_total) == 1')).toHaveLength(1);
  expect(await query('count_over_time(ALERTS{alertstate="firing"}[1h])')).toEqual([]);
});

test('each query of the dashboard has data, except for the parts that this pair lacks', { tags: 'long' }, async () => {
  const { panels } = JSON.parse(readFileSync(join(ROOT, 'ops/grafana/cluster.json'), 'utf8')) as {
    panels: { targets: { expr: string }[] }[];
  };
  expect(panels).not.toEqual([]);
  for (const { expr } of panels.flatMap(({ targets }) => targets)) {
    const expression = expr.replaceAll('$instance', '.+').replaceAll('$__rate_interval', '1m');
    await waitForSeries(/lease|radius/.test(expr) ? `absent(${expression})` : expression);
  }
});

test(
  'while PostgreSQL hangs, scrapes go on and an alert fires; then it clears',
  { tags: 'long', timeout: 180_000 },
  async () => {
    const main = pair.other;
    const alert = `ALERTS{alertname="ProxPanelCritical", alertstate="firing", ${on(main)}}`;
    const backends = await main.postgres.query<{ pid: number }>('SELECT pid FROM pg_stat_activity');
    const postmaster = Number.parseInt(readFileSync(join(main.postgres.dataDirectory, 'postmaster.pid'), 'utf8'));
    const processes = [postmaster, ...backends.map(({ pid }) => pid)].flatMap((pid) => readProcess(pid) ?? []);
    try {
      for (const each of processes) signalProcess(each, 'SIGSTOP');
      await waitForSeries(alert);
      const text = await scrape(main);
      expect(text).toContain('\nproxpanel_writable 0\n');
      expect(text).not.toMatch(/^proxpanel_(replication_lag|slot)_/m);
    } finally {
      for (const each of processes) signalProcess(each, 'SIGCONT');
    }
    await waitForSeries(`absent(${alert}) and on () proxpanel_writable{${on(main)}} == 1`);
  },
);

test('a failover fires its alert, and has a write gap', { tags: 'long', timeout: 180_000 }, async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const panel = panelOf(pair, secondary);
  await main.kill();
  await promoteWhenLost(panel);
  await waitForSeries(`ALERTS{alertname="ProxPanelFailover", alertstate="firing", ${on(secondary)}}`);
  expect(await query(`proxpanel_last_write_gap_seconds{${on(secondary)}} > 0`)).toHaveLength(1);
});
