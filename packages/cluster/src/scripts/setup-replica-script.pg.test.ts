import { existsSync } from 'node:fs';
import { readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, vi } from 'vitest';
import { hasChecksums, setChecksums } from '@proxpanel/testbed/data-checksums';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openJoinFixture, SLOT_NAME, startOwnServer, subscribersOf } from './testing/join-fixture.ts';
import { openSlowLink } from './testing/slow-link.ts';
import { programsWith } from './testing/stand-in-programs.ts';
import { asideDirectories, expectOldDataBack, test } from './testing/two-servers.ts';

// pg_basebackup waits until its data are on the disk, and other programs use this disk too.
vi.setConfig({ testTimeout: 300_000 });

// Tests POSTGRES_CONTROL with pg_ctl on two real servers (docs/joining.md#the-script).

test('a join streams, keeps the old data, and a second run has nothing to do', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const script = await fixture.write(control, { dataDirectory: own.dataDirectory });

  const first = await fixture.run(script);
  expect(first.output).toContain('[done]');
  expect(first.exitCode).toBe(0);
  await fixture.main.query(`INSERT INTO subscribers VALUES ('written later on main')`);
  await waitFor(async () => (await subscribersOf(own)).length === 2, { describe: 'the row to arrive' });
  expect(await own.isInRecovery()).toBe(true);
  const steps = [
    'preflight',
    'credential',
    'stop',
    'move_aside',
    'base_backup',
    'configure',
    'start',
    'streaming',
    'done',
  ];
  expect(fixture.panel.said).toEqual(steps.flatMap((step) => [`${step}:running`, `${step}:completed`]));
  const [sender] = await fixture.main.query('SELECT application_name, state FROM pg_stat_replication');
  expect(sender).toEqual({ application_name: 'node_2', state: 'streaming' });
  const aside = (await asideDirectories(own)).find((name) => name.includes('.before-join-'));
  expect(first.output).toContain(join(dirname(own.dataDirectory), aside ?? 'none'));
  expect((await stat(join(own.dataDirectory, 'proxpanel.pgpass'))).mode & 0o777).toBe(0o600);
  expect(await readdir(fixture.temporaryDirectory)).toEqual([]);

  const second = await fixture.run(script);
  expect(second.output).toContain('nothing to do');
  expect(second.exitCode).toBe(0);
});

test("the clone keeps this server's own port and raises what a standby needs at least as large as main's", async () => {
  await using fixture = await openJoinFixture();
  const own = await startOwnServer(fixture.workspace, { max_connections: '20', work_mem: '7MB' });
  await fixture.main.query('ALTER SYSTEM SET max_connections = 150');
  await fixture.main.query(`ALTER SYSTEM SET port = ${String(fixture.main.port)}`);
  await fixture.main.stop();
  await fixture.main.start();

  const result = await fixture.run(await fixture.write({ kind: 'pg_ctl', dataDirectory: own.dataDirectory }));
  expect(result.output).toContain('[done]');
  const settings = await own.query<{ name: string; setting: string }>(
    `SELECT name, setting FROM pg_settings WHERE name IN ('max_connections', 'port', 'work_mem') ORDER BY name`,
  );
  expect(settings.map(({ setting }) => setting)).toEqual(['150', String(own.port), '7168']);
});

test("a server with data checksums joins a main without them, and gets main's state", async ({ servers }) => {
  const { fixture, own, control } = servers;
  await setChecksums(fixture.main, false);
  await setChecksums(own, true);
  expect(await fixture.run(await fixture.write(control))).toMatchObject({ exitCode: 0 });
  expect(await hasChecksums(own)).toBe(false);
  expect(await subscribersOf(own)).toEqual(await subscribersOf(fixture.main));
});

test('a main with a wrong checksum is not cloned, and the script says why', async ({ servers }) => {
  const { fixture, own, control } = servers;
  await setChecksums(fixture.main, true);
  await setChecksums(own, false);
  const [file] = await fixture.main.query<{ path: string }>("SELECT pg_relation_filepath('subscribers') AS path");
  const path = join(fixture.main.dataDirectory, file?.path ?? '');
  await fixture.main.query('VACUUM FREEZE subscribers');
  await fixture.main.query('CHECKPOINT');
  const sound = await readFile(path);
  await writeFile(path, Buffer.from(sound).fill(1, 4_096, 4_097));
  const refused = await fixture.run(await fixture.write(control));
  expect(refused.output).toContain('checksum verification failed');
  expect(refused.exitCode).toBe(1);
  await expectOldDataBack(servers);

  await writeFile(path, sound);
  fixture.panel.forget();
  expect(await fixture.run(await fixture.write(control))).toMatchObject({ exitCode: 0 });
  expect(await hasChecksums(own)).toBe(true);
});

test('names full of shell do nothing', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const bait = join(fixture.temporaryDirectory, 'ran');
  const hostile = `"'\n$(touch ${bait}) \`touch ${bait}\`; touch ${bait} #\\`;
  const script = await fixture.write(control, {
    mainDisplayName: hostile,
    ownDisplayName: hostile + 'x'.repeat(1_000_000),
  });
  const result = await fixture.run(script);
  expect(result.output).toContain('[done]');
  expect(existsSync(bait)).toBe(false);
  expect(await own.isInRecovery()).toBe(true);
});

test('SIGKILL in the middle of the clone: --rollback brings the old data back, and may be repeated', async ({
  servers,
}) => {
  const { fixture, control } = servers;
  const script = await fixture.write(control);
  const running = await fixture.startSlowClone(script);
  running.process.kill('SIGKILL');
  expect((await running.ended).signal).toBe('SIGKILL');

  const rollback = await fixture.run(script, { args: ['--rollback'] });
  expect(rollback.output).toContain('The old database is back');
  expect(rollback.exitCode).toBe(0);
  expect(fixture.panel.said.at(-1)).toBe('rolled_back:completed');
  await fixture.waitUntilMainIsAlone();
  expect(await subscribersOf(servers.own)).toEqual(['before the join']);

  const again = await fixture.run(script, { args: ['--rollback'] });
  expect(again.output).toContain('nothing to roll back');
  expect(again.exitCode).toBe(0);
  expect(await asideDirectories(servers.own)).toEqual([]);
});

test(
  'SIGKILL in the middle of the clone: the next run puts the old data back before it joins',
  { tags: 'long' },
  async ({ servers }) => {
    const { fixture, own, control } = servers;
    const script = await fixture.write(control);
    const running = await fixture.startSlowClone(script);
    running.process.kill('SIGKILL');
    await running.ended;

    const spent = await fixture.run(script);
    expect(spent.output).toContain('An earlier run was interrupted.');
    expect(spent.exitCode).toBe(3);
    expect(await subscribersOf(own)).toEqual(['before the join']);

    fixture.panel.token = 'good';
    const joined = await fixture.run(script);
    expect(joined.output).toContain('[done]');
    expect(await subscribersOf(own)).toEqual(['on main']);
  },
);

test('main dying in the middle of the clone: the old data are restored automatically', async ({ servers }) => {
  const { fixture, control } = servers;
  const running = await fixture.startSlowClone(await fixture.write(control));
  await fixture.main.kill();
  const result = await running.ended;
  expect(result.exitCode).toBe(1);
  expect(fixture.panel.said.slice(-2)).toEqual(['base_backup:failed', 'rolled_back:completed']);
  await expectOldDataBack(servers);
});

test('the slot vanishing after the check: the old data are restored', { tags: 'long' }, async ({ servers }) => {
  const { fixture, control } = servers;
  const psql = `${join(fixture.main.binDirectory, 'psql')} -h ${fixture.main.socketDirectory} -p ${String(fixture.main.port)} -U postgres`;
  const body = `if [[ $* == *--version* ]]; then exec "$real" "$@"; fi\n${psql} -qc "SELECT pg_drop_replication_slot('${SLOT_NAME}')" postgres >&2\nexec "$real" "$@"\n`;
  const programs = await programsWith(fixture, 'pg_basebackup', body);
  const result = await fixture.run(await fixture.write(control), { environment: { PROXPANEL_PG_BINDIR: programs } });
  expect(result.output).toContain('replica_2');
  expect(result.exitCode).toBe(1);
  expect(fixture.panel.said.slice(-2)).toEqual(['base_backup:failed', 'rolled_back:completed']);
  // The page shows the sentence, and below it the last lines of the program.
  const [sentence, ...lines] = fixture.panel.phases.at(-2)?.detail.split('\n') ?? [];
  expect(sentence).toMatch(/^The clone failed: .*replica_2/);
  expect(lines.join('\n')).toContain('replica_2');
  await expectOldDataBack(servers);
});

test(
  'on a terminal, too, the page shows why a clone failed; a slow link gets a compressed clone',
  { tags: 'long' },
  async ({ servers }) => {
    const { fixture, control } = servers;
    const body = `if [[ $* == *--version* ]]; then exec "$real" "$@"; fi
printf '  100/2000 kB (5%%), 0/1 tablespace\\n' >&2
echo 'pg_basebackup: error: no luck' >&2
echo 'pg_basebackup: removing contents' >&2
exit 1
`;
    const programs = await programsWith(fixture, 'pg_basebackup', body);
    const terminal = join(fixture.workspace.directory, 'terminal');
    await writeFile(terminal, '#!/bin/sh\nexec script --quiet --return --command "$*" /dev/null\n', { mode: 0o755 });
    const environment = { PROXPANEL_PG_BINDIR: programs };
    const result = await fixture.run(await fixture.write(control), { environment, as: [terminal] });
    expect(result.output).toContain('100/2000 kB (5%), 0/1 tablespace\r');
    expect(result.exitCode).toBe(1);
    const detail =
      'The clone failed: pg_basebackup: error: no luck\npg_basebackup: error: no luck\npg_basebackup: removing contents';
    expect(fixture.panel.phases.at(-2)).toEqual({ phase: 'base_backup', state: 'failed', detail });
    await expectOldDataBack(servers);

    fixture.panel.forget();
    await using link = await openSlowLink(fixture.main.port);
    fixture.panel.mainPort = link.port;
    const joined = await fixture.run(await fixture.write(control, { mainPort: link.port }), { as: [terminal] });
    expect(joined.output).toContain('main compressed it with zstd');
    // The progress counts the whole size. Compressed, these data have about 4 MB.
    const [, doneKb] = /(\d+)\/\d+ kB \(100%\), 1\/1 tablespace.*\r/.exec(joined.output) ?? [];
    expect(Number(doneKb)).toBeGreaterThan(20_000);
    expect(joined.output).toContain('[done]');
  },
);

test('a clone that does not stream in time: the old data are restored', { tags: 'long' }, async ({ servers }) => {
  const { fixture, control } = servers;
  // After the complete clone this drops the slot on main, so the WAL receiver cannot start.
  const psql = `${join(fixture.main.binDirectory, 'psql')} -h ${fixture.main.socketDirectory} -p ${String(fixture.main.port)} -U postgres`;
  const body = `"$real" "$@" || exit\nif [[ $* == *--version* ]]; then exit; fi\n${psql} -qc "SELECT pg_drop_replication_slot('${SLOT_NAME}')" postgres >&2\n`;
  const programs = await programsWith(fixture, 'pg_basebackup', body);
  const environment = { PROXPANEL_PG_BINDIR: programs, PROXPANEL_STREAM_TIMEOUT: '2' };
  const result = await fixture.run(await fixture.write(control), { environment });
  expect(result.output).toContain('Nothing was streamed from main within 2 s');
  expect(result.exitCode).toBe(1);
  expect(fixture.panel.said.slice(-2)).toEqual(['streaming:failed', 'rolled_back:completed']);
  await expectOldDataBack(servers);
});

test(
  'after a join --rollback asks for --force, which keeps the clone beside the old data',
  { tags: 'long' },
  async ({ servers }) => {
    const { fixture, own, control } = servers;
    const script = await fixture.write(control);
    expect((await fixture.run(script)).exitCode).toBe(0);

    const asked = await fixture.run(script, { args: ['--rollback'] });
    expect(asked.output).toContain('--rollback --force');
    expect(asked.exitCode).toBe(2);
    expect(await own.isInRecovery()).toBe(true);

    const forced = await fixture.run(script, { args: ['--rollback', '--force'] });
    expect(forced.output).toContain('The clone is kept in');
    expect(forced.exitCode).toBe(0);
    expect(await subscribersOf(own)).toEqual(['before the join']);
    const [kept] = await asideDirectories(own);
    expect(kept).toContain('.replica-');
    expect(await readFile(join(dirname(own.dataDirectory), kept ?? 'none', 'standby.signal'), 'utf8')).toBe('');
  },
);

test('--rollback --force does not replace a database that was promoted since', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const script = await fixture.write(control);
  expect((await fixture.run(script)).exitCode).toBe(0);
  await own.query('SELECT pg_promote()');
  await own.query('CHECKPOINT');
  await own.query(`INSERT INTO subscribers VALUES ('only here')`);

  const forced = await fixture.run(script, { args: ['--rollback', '--force'] });
  expect(forced.output).toContain('was promoted since');
  expect(forced.exitCode).toBe(2);
  expect(await subscribersOf(own)).toEqual(['on main', 'only here']);
});
