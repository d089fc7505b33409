import { chown, readdir, stat, statfs, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, vi } from 'vitest';
import { rejoinPhases } from '@proxpanel/contracts/cluster/script-phases';
import { plainEnvironment } from '@proxpanel/testbed/command';
import { hasChecksums, setChecksums } from '@proxpanel/testbed/data-checksums';
import { postgresAccount } from '@proxpanel/testbed/placement';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { SLOT_NAME, subscribersOf } from './testing/join-fixture.ts';
import { ENDLESS, programsWith, setprivAfterDeath } from './testing/stand-in-programs.ts';
import { keptBeside, putIntoRecovery, subscribersSavedIn, test, type Parted } from './testing/rejoin-fixture.ts';

// pg_rewind and pg_basebackup wait until their data are on the disk, and other programs use this disk too.
vi.setConfig({ testTimeout: 300_000 });

// Tests the repair of docs/safety.md#rejoin on two real servers.

const ownRows = ['before the fork', 'only on the old main'];

/**
 * Expects that the repaired server has exactly main's rows, and follows main with its own slot and port. The old data must
 * be complete beside the new data.
 */
async function expectRejoined({ fixture, own }: Parted): Promise<void> {
  await fixture.main.query(`INSERT INTO subscribers VALUES ('written later on main')`);
  await waitFor(async () => (await subscribersOf(own)).includes('written later on main'), { describe: 'the row' });
  expect(await subscribersOf(own)).toEqual(['before the fork', 'on main', 'written later on main']);
  expect(await own.isInRecovery()).toBe(true);
  const [sender] = await fixture.main.query(
    `SELECT application_name, state, slot_name FROM pg_stat_replication JOIN pg_replication_slots ON active_pid = pid`,
  );
  expect(sender).toEqual({ application_name: 'node_2', state: 'streaming', slot_name: SLOT_NAME });
  const [port] = await own.query<{ port: string }>(`SELECT current_setting('port') AS port`);
  expect(port?.port).toBe(String(own.port));
  expect((await stat(join(own.dataDirectory, 'proxpanel.pgpass'))).mode & 0o777).toBe(0o600);
  const saved = (await keptBeside(own)).find((name) => name.includes('.before-rejoin-'));
  expect(await subscribersSavedIn(own, saved ?? 'none')).toEqual(ownRows);
}

test('a diverged main is rewound: it streams with rows of main only, and the saved data hold the lost ones', async ({
  parted,
}) => {
  const { fixture } = parted;
  const script = await parted.write({ dataDirectory: parted.own.dataDirectory });
  const programs = await programsWith(fixture, 'pg_rewind', 'echo "$*"\nexec "$real" "$@"\n');
  const first = await fixture.run(script, { environment: { PROXPANEL_PG_BINDIR: programs } });
  expect(first.output).toMatch(/--source-server=.* keepalives_idle=10 .* tcp_user_timeout=25000/);
  expect(first.output).toContain('rewinding from last common checkpoint');
  expect(first.output).toContain('[done]');
  expect(first.exitCode).toBe(0);
  const steps = rejoinPhases.filter((phase) => phase !== 'base_backup');
  expect(fixture.panel.said).toEqual(steps.flatMap((step) => [`${step}:running`, `${step}:completed`]));
  await expectRejoined(parted);

  const again = await fixture.run(script);
  expect(again.output).toContain('nothing to do');
  expect(again.exitCode).toBe(0);
  const back = await fixture.run(script, { args: ['--rollback'] });
  expect(back.output).toContain("they do not agree with main's");
  expect(back.exitCode).toBe(2);
  expect(await subscribersOf(parted.own)).not.toContain('only on the old main');
});

test.for([false, true])(
  'old WAL of main stays on the repaired server only for a third server: %s',
  { tags: 'long' },
  async (isKept, { parted }) => {
    const { fixture, own } = parted;
    const oldSegment = '000000010000000000000001';
    const walOf = (server: typeof own): Promise<string[]> => readdir(join(server.dataDirectory, 'pg_wal'));
    const path = join(fixture.main.dataDirectory, 'pg_wal', oldSegment);
    await writeFile(path, 'older than the fork');
    const account = postgresAccount();
    await chown(path, account.uid, account.gid);
    const result = await fixture.run(await parted.write({ keepsOldWal: isKept }));
    expect(result.exitCode).toBe(0);
    expect(await walOf(fixture.main)).toContain(oldSegment);
    expect((await walOf(own)).includes(oldSegment)).toBe(isKept);
    await expectRejoined(parted);
  },
);

test(
  'a repair that the panel began keeps only the WAL of the lost rows, so that many repairs do not fill the disk',
  { tags: 'long' },
  async ({ parted }) => {
    const { fixture, own } = parted;
    const [control] = await own.query<{ lsn: string }>('SELECT redo_lsn::text AS lsn FROM pg_control_checkpoint()');
    const lsn = control?.lsn ?? '';
    // A segment has 16 MiB, which is the value of the last 6 digits.
    const segment = lsn
      .split('/')
      .map((part, index) => (index === 0 ? part : part.slice(0, -6)).padStart(8, '0'))
      .join('');
    // The admin wants all old data. But the disk has space for one copy of this size, and not for two.
    const { bavail, bsize } = await statfs(own.dataDirectory);
    const requiredBytes = (bavail * bsize) / 1.8;
    const result = await fixture.run(await parted.write({ keepWalFrom: lsn, keepsOldData: true, requiredBytes }));
    expect(result.output).toContain('too little free space to keep the old data');
    expect(result.output).toContain('only the WAL is kept');
    expect(result.exitCode).toBe(0);
    const saved = (await keptBeside(own)).find((name) => name.includes('.before-rejoin-')) ?? 'none';
    const directory = join(dirname(own.dataDirectory), saved);
    expect(await readdir(directory)).toEqual(['pg_wal']);
    const segments = (await readdir(join(directory, 'pg_wal'))).filter((name) => /^[0-9A-F]{24}$/.test(name));
    expect(segments[0]?.slice(8)).toBe(segment);
    expect(await subscribersOf(own)).toEqual(['before the fork', 'on main']);
  },
);

test(
  'a repair that the panel began clones a database that is smaller than the WAL of main, and can keep all old data',
  { tags: 'long' },
  async ({ parted }) => {
    const { fixture } = parted;
    for (let segment = 0; segment < 4; segment += 1) await fixture.main.query('CHECKPOINT; SELECT pg_switch_wal()');
    const result = await fixture.run(await parted.write({ keepWalFrom: '0/0', keepsOldData: true }));
    expect(result.output).toContain('a clone is faster than a rewind');
    expect(fixture.panel.said).toContain('base_backup:completed');
    expect(result.exitCode).toBe(0);
    await expectRejoined(parted);
  },
);

test('a rewind whose WAL main has given up becomes a clone', { tags: 'long' }, async ({ parted }) => {
  const { fixture } = parted;
  await fixture.main.query('ALTER SYSTEM SET wal_keep_size = 0');
  await fixture.main.query('SELECT pg_reload_conf()');
  await fixture.main.query('SELECT pg_drop_replication_slot($1), pg_create_physical_replication_slot($1)', [SLOT_NAME]);
  for (let segment = 0; segment < 4; segment += 1) await fixture.main.query('CHECKPOINT; SELECT pg_switch_wal()');
  const result = await fixture.run(await parted.write());
  expect(result.output).toContain('Main has removed the WAL');
  expect(result.exitCode).toBe(0);
  await expectRejoined(parted);
});

test('"pg_rewind fails on a crashed target": it is started read-only and stopped cleanly first', async ({ parted }) => {
  await parted.own.kill();
  const result = await parted.fixture.run(await parted.write());
  expect(result.output).toContain('starting it once, read-only, for a clean stop');
  expect(result.output).toContain('rewinding from last common checkpoint');
  expect(result.exitCode).toBe(0);
  await expectRejoined(parted);
});

test('"Same timeline number under another id": a base backup, never pg_rewind', async ({ parted }) => {
  const { fixture, own } = parted;
  await own.query('SELECT pg_promote()');
  await own.query('CHECKPOINT');
  await putIntoRecovery(own);
  const environment = { PROXPANEL_COMPRESS: 'lz4' };
  const result = await fixture.run(await parted.write({ repair: 'base_backup' }), { environment });
  expect(result.output).toContain('main compressed it with zstd');
  expect(result.output).toContain('[done]');
  expect(result.exitCode).toBe(0);
  const said = new Set(fixture.panel.phases.map(({ phase }) => phase));
  expect(said).toContain('base_backup');
  expect(said).not.toContain('rewind');
  await expectRejoined(parted);
});

async function expectCloneIfChecksumsDiffer(parted: Parted, isOnMain: boolean): Promise<void> {
  const { fixture, own } = parted;
  await setChecksums(fixture.main, isOnMain);
  await setChecksums(own, !isOnMain);
  const only = await fixture.run(await parted.write(), { args: ['--no-base-backup'] });
  expect(only.output).toContain(isOnMain ? 'Only main has data checksums' : 'Only this server has data checksums');
  expect(only.exitCode).toBe(2);

  fixture.panel.forget();
  expect(await fixture.run(await parted.write())).toMatchObject({ exitCode: 0 });
  expect(fixture.panel.said).toContain('base_backup:completed');
  expect(fixture.panel.said).not.toContain('copy:running');
  await expectRejoined(parted);
  expect(await hasChecksums(own)).toBe(isOnMain);
}

test('clones instead of rewinding if only main has data checksums', ({ parted }) =>
  expectCloneIfChecksumsDiffer(parted, true));

test('clones instead of rewinding if only the old main has data checksums', { tags: 'long' }, ({ parted }) =>
  expectCloneIfChecksumsDiffer(parted, false),
);

test('rewinds if both servers have got data checksums', { tags: 'long' }, async ({ parted }) => {
  await setChecksums(parted.fixture.main, true);
  await setChecksums(parted.own, true);
  expect(await parted.fixture.run(await parted.write(), { args: ['--no-base-backup'] })).toMatchObject({ exitCode: 0 });
  await expectRejoined(parted);
});

test(
  'the same timeline number is noticed by the script as well, before anything is copied',
  { tags: 'long' },
  async ({ parted }) => {
    const { fixture, own } = parted;
    await own.query('SELECT pg_promote()');
    await own.query('CHECKPOINT');
    await putIntoRecovery(own);
    const only = await fixture.run(await parted.write(), { args: ['--no-base-backup'] });
    expect(only.output).toContain('both on timeline 2');
    expect(only.exitCode).toBe(1);
    expect(fixture.panel.said.at(-1)).toBe('rolled_back:completed');
    expect(await subscribersOf(own)).toEqual(ownRows);

    fixture.panel.forget();
    const result = await fixture.run(await parted.write());
    expect(result.output).toContain("Cloning main's whole database instead");
    expect(result.exitCode).toBe(0);
    expect(fixture.panel.said).not.toContain('copy:running');
    await expectRejoined(parted);
  },
);

test(
  'a rewind that fails gives way to a base backup by itself, and not with --no-base-backup',
  { tags: 'long' },
  async ({ parted }) => {
    const { fixture, own } = parted;
    // pg_rewind reads main's files with this function.
    await fixture.main.query(
      'REVOKE EXECUTE ON FUNCTION pg_read_binary_file(text, bigint, bigint, boolean) FROM replicator',
      [],
      { database: 'postgres' },
    );
    const only = await fixture.run(await parted.write(), { args: ['--no-base-backup'] });
    expect(only.output).toContain('pg_rewind failed');
    expect(only.exitCode).toBe(1);
    expect(await subscribersOf(own)).toEqual(ownRows);
    expect(await own.isInRecovery()).toBe(true);

    fixture.panel.forget();
    const result = await fixture.run(await parted.write());
    expect(result.output).toContain("Cloning main's whole database instead");
    expect(result.exitCode).toBe(0);
    expect(fixture.panel.said).toContain('rewind:failed');
    expect(fixture.panel.said).toContain('base_backup:completed');
    await expectRejoined(parted);
  },
);

test('SIGKILL in the middle of the rewind: --rollback brings the old data back, read-only, and may be repeated', async ({
  parted,
}) => {
  const { fixture, own } = parted;
  const programs = await programsWith(fixture, 'pg_rewind', ENDLESS);
  const script = await parted.write();
  const running = fixture.start(script, { environment: { PROXPANEL_PG_BINDIR: programs } });
  await waitFor(() => fixture.panel.said.includes('rewind:running'), { describe: 'the rewind to begin' });
  running.process.kill('SIGKILL');
  await running.ended;
  expect(own.isRunning()).toBe(false);

  const rollback = await fixture.run(script, { args: ['--rollback'] });
  expect(rollback.output).toContain('The old database is back');
  expect(rollback.exitCode).toBe(0);
  expect(fixture.panel.said.at(-1)).toBe('rolled_back:completed');
  expect(await own.isInRecovery()).toBe(true);
  expect(await subscribersOf(own)).toEqual(ownRows);
  expect(await keptBeside(own)).toEqual([]);
  const again = await fixture.run(script, { args: ['--rollback'] });
  expect(again.output).toContain('nothing to roll back');

  fixture.panel.forget();
  const result = await fixture.run(await parted.write());
  expect(result.exitCode).toBe(0);
  await expectRejoined(parted);
});

test('SIGKILL at the end of a repair: if somebody has promoted the new copy, --rollback does not delete it', async ({
  parted,
}) => {
  const { fixture, own } = parted;
  const started = `"$real" "$@" || exit\n[[ $1 == start ]] || exit 0\nwhile grep -qs . "/proc/$PPID/cmdline"; do sleep 0.05; done\n`;
  const script = await parted.write();
  const environment = { PROXPANEL_PG_BINDIR: await programsWith(fixture, 'pg_ctl', started) };
  const running = fixture.start(script, { environment });
  await waitFor(() => fixture.panel.said.includes('start:running'), { describe: 'the start of the new copy' });
  await waitFor(() => own.isInRecovery().catch(() => false), { describe: 'the new copy to answer' });
  running.process.kill('SIGKILL');
  await running.ended;
  await own.query('SELECT pg_promote()');
  await own.query(`INSERT INTO subscribers VALUES ('on the promoted copy')`);
  const rollback = await fixture.run(script, { args: ['--rollback'] });
  expect(rollback.output).toContain('accepts writes, and may hold data of its own');
  expect(rollback.exitCode).toBe(4);
  expect(await subscribersOf(own)).toContain('on the promoted copy');
});

test(
  'SIGKILL before the rewind could ask the kernel to end with the script: it never begins',
  { tags: 'long' },
  async ({ parted }) => {
    const { fixture } = parted;
    const programs = await programsWith(fixture, 'pg_rewind', `: >"$(dirname "$0")/begun"\n${ENDLESS}`);
    const path = `${await setprivAfterDeath(fixture, 'pg_rewind')}:${plainEnvironment['PATH'] ?? ''}`;
    const environment = { PROXPANEL_PG_BINDIR: programs, PATH: path };
    const running = fixture.start(await parted.write(), { environment });
    await waitFor(() => fixture.panel.said.includes('rewind:running'), { describe: 'the rewind to begin' });
    running.process.kill('SIGKILL');
    // This waits until no process has the script's output open any more. So pg_rewind has ended, too.
    await running.ended;
    await expect(stat(join(programs, 'begun'))).rejects.toThrow('ENOENT');
  },
);

test('"Clone again" of a stopped server keeps a complete clone if main dies before it streams', async ({ parted }) => {
  const { fixture, own } = parted;
  const stopMain = `"$(dirname "$real")/pg_ctl" stop -m immediate -D '${fixture.main.dataDirectory}'`;
  const programs = await programsWith(
    fixture,
    'pg_basebackup',
    `"$real" "$@" || exit\n[[ $1 == --version ]] || ${stopMain}\n`,
  );
  await own.stop();
  const script = await parted.write({ repair: 'base_backup', isCloneAgain: true, postgresMajor: null });
  expect(await fixture.run(script, { environment: { PROXPANEL_PG_BINDIR: programs } })).toMatchObject({ exitCode: 0 });
  expect(await subscribersOf(own)).toEqual(['before the fork', 'on main']);
});
