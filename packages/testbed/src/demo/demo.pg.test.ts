import { existsSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import { PanelClient } from '../panel-client.ts';
import { pauseProcess } from '../pause-process.ts';
import { runDemo } from './testing/run-demo.ts';

const START = [process.execPath, join(import.meta.dirname, '../commands/start.ts')];

test(
  'keys switch over, kill main and rejoin it, and lost rows are counted',
  { tags: 'long', timeout: 240_000 },
  async () => {
    const demo = runDemo(START);
    const [url = '', postgresUrl] = await demo.waitForOutput(/Tripoli +(\S+)\/settings.*\n +PostgreSQL (\S+)\n/);
    const [password] = await demo.waitForOutput(/Sign in as admin with (\S+)\n/);
    await demo.waitForOutput(/failover after 10 s of silence[^]*Keys:/);
    const panel = await new PanelClient(url, password).signIn();
    expect(JSON.stringify(await panel.expectOk(panel.get('/api/subscribers')))).toContain('harbour-');

    demo.press('b');
    await demo.waitForOutput(/Both servers run/);
    demo.press('S');
    await demo.waitForOutput(/Tripoli takes writes. Write gap: \d+\.\d\d s. Acknowledged rows lost: 0 of/);
    await demo.waitForOutput(/Beirut follows Tripoli/);

    // Hold back main's WAL, so that it dies with acknowledged rows that the other server lacks.
    const client = new pg.Client(postgresUrl);
    await client.connect();
    const read = async (sql: string) => Number((await client.query({ text: sql, rowMode: 'array' })).rows[0]?.[0]);
    await pauseProcess(await read('SELECT pid FROM pg_stat_replication'));
    const copied = await read('SELECT count(*) FROM demo_writes');
    await expect.poll(() => read('SELECT count(*) FROM demo_writes')).toBeGreaterThan(copied + 5);
    await client.end();

    demo.press('k');
    const [lost, all] = await demo.waitForOutput(/Beirut takes writes. Write gap: .* rows lost: (\d+) of (\d+)\./);
    expect(Number(lost)).toBeGreaterThanOrEqual(4);
    expect(Number(lost)).toBeLessThan(Number(all));
    demo.press('k');
    await demo.waitForOutput(/Tripoli is down/);
    demo.press('b');
    await demo.waitForOutput(/Rejoining it[^]*Tripoli follows Beirut and is ready to take over/);
    demo.press('q');
    expect(await demo.child).toMatchObject({ exitCode: 0, stdout: '' });
  },
);

test.for([
  ['--json', ['main', 'secondary']],
  ['--json --fresh', ['standalone', 'standalone']],
] as const)('%s prints one line for programs, and a signal removes everything', async ([flags, roles]) => {
  const demo = runDemo([...START, ...flags.split(' ')]);
  demo.child.stdin.end();
  const [line = ''] = await demo.waitForOutput(/^(\{.*\})\n/m);
  const { servers, admin } = JSON.parse(line);
  expect(servers).toEqual(
    roles.map((role, index) => ({
      name: `server-${index + 1}`,
      role,
      url: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/),
      postgres_url: expect.stringMatching(/^postgresql:/),
      redis_url: expect.stringMatching(/^redis:/),
      state_dir: expect.any(String),
    })),
  );
  const panel = await new PanelClient(servers[0].url).signIn(admin.username, admin.password);
  expect(JSON.stringify(await panel.expectOk(panel.get('/api/subscribers')))).not.toContain('username');
  demo.child.kill('SIGINT');
  expect(await demo.child).toMatchObject({ exitCode: 0, stdout: line });
  expect(existsSync(servers[0].state_dir)).toBe(false);
});
