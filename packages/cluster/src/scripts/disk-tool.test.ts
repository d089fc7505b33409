import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { diskTool } from './render-script.ts';

// A clone or a repair may be killed half-way, and then the old data must be restored (docs/joining.md#the-script). These tests
// kill it at every single step on the disk.

// Each test runs hundreds of short programs, on a machine that other programs use too.
vi.setConfig({ testTimeout: 180_000 });

const files: Record<string, string> = {
  PG_VERSION: '15\n',
  'postgresql.conf': 'port = 1\n',
  '.hidden': 'of the old data\n',
  'base/1/1249': 'old table\n',
  'global/pg_control': 'old control\n',
};

async function makeData(directory: string, content: Record<string, string>): Promise<void> {
  for (const [name, text] of Object.entries(content)) {
    const path = join(directory, name);
    await mkdir(join(path, '..'), { recursive: true });
    await writeFile(path, text);
  }
}

async function readData(directory: string): Promise<Record<string, string>> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const read: Record<string, string> = {};
  for (const entry of entries.filter((found) => found.isFile())) {
    const path = join(entry.parentPath, entry.name);
    read[path.slice(directory.length + 1)] = await readFile(path, 'utf8');
  }
  return read;
}

/**
 * Writes shell functions `mv` and `rm`. Their n-th call kills the calling shell, before or after the work. They are
 * functions and not programs, because programs would mean thousands of additional processes.
 */
async function deadlyFunctions(directory: string, when: 'before' | 'after'): Promise<string> {
  const countPath = join(directory, 'count');
  const lines = ['mv', 'rm'].map((name) => {
    const count = `read -r n <'${countPath}'; n=$((n - 1)); echo $n >'${countPath}'`;
    // In a subshell `$$` is the process id of the outer shell. So the subshell must also end itself.
    const kill = `[ $n -ne 0 ] || { kill -KILL $$; exit 9; }`;
    const work = `command ${name} "$@"`;
    const steps = when === 'before' ? [count, kill, work] : [`${work} || return`, count, kill];
    return `${name}() {\n${steps.join('\n')}\n}`;
  });
  const path = join(directory, 'functions.sh');
  // These tests do not test the disk, and thousands of real `sync` calls would take long.
  await writeFile(path, `${[...lines, 'sync() { :; }'].join('\n')}\n`);
  return path;
}

interface Ran {
  failed: boolean;
  stdout: string;
  stderr: string;
}

/** Runs the tool. `before` is a file of shell functions that replace some of the tool's programs. */
function runTool(args: string[], before = '/dev/null'): Ran {
  const options = { encoding: 'utf8', env: { PATH: process.env['PATH'] }, timeout: 60_000 } as const;
  const script = `. '${before}'\n${diskTool}`;
  const { status, stdout, stderr } = spawnSync('sh', ['-c', script, 'disk-tool', ...args], options);
  return { failed: status !== 0, stdout, stderr };
}

/** Runs the disk's part of a join that fails at its end. Returns false at the first action that was killed. */
async function joinAndFail(
  tool: (...args: string[]) => Ran,
  data: string,
  { mode, label }: { mode: string; label: string },
): Promise<boolean> {
  if (tool('mark_stopping', data, mode, 'yes', '').failed) return false;
  const moved = tool('move_aside', data, mode, '20261122T200000Z', 'yes', '', label);
  if (moved.failed) return false;
  const target = /^target=(.*)$/m.exec(moved.stdout)?.[1] ?? 'none';
  await makeData(target, { PG_VERSION: '15\n', 'base/1/1249': 'new table\n', 'standby.signal': '', '.new': 'x' });
  // In a rejoin the rewind fails, and a clone takes the place of its data.
  if (label === 'rejoin') {
    if (tool('empty_target', data, target).failed) return false;
    await makeData(target, { PG_VERSION: '15\n', 'base/1/1249': 'newest table\n', 'standby.signal': '' });
  }
  if (target !== data && tool('place', data, target).failed) return false;
  return !tool('restore', data).failed;
}

test.for([
  ['rename', 'before', 'join'],
  ['rename', 'after', 'join'],
  ['contents', 'before', 'join'],
  ['contents', 'after', 'join'],
  ['rename', 'before', 'rejoin'],
  ['rename', 'after', 'rejoin'],
  ['contents', 'before', 'rejoin'],
  ['contents', 'after', 'rejoin'],
] as const)('mode %s, killed %s each move and each removal of a %s: the old data are restored whole', async (each) => {
  const [mode, when, label] = each;
  const base = await mkdtemp(join(tmpdir(), 'proxpanel-disk-'));
  try {
    const functions = await deadlyFunctions(base, when);
    let finished = false;
    let step = 0;
    while (!finished) {
      step += 1;
      expect(step).toBeLessThan(100);
      await writeFile(join(base, 'count'), `${String(step)}\n`);
      const parent = join(base, 'parent');
      const data = join(parent, 'data');
      await mkdir(parent);
      await makeData(data, files);
      finished = await joinAndFail((...args) => runTool(args, functions), data, { mode, label });

      const restored = runTool(['restore', data]);
      if (restored.failed) expect(restored.stderr).toContain('there is no record of an interrupted run');
      expect(runTool(['unmark', data]).failed).toBe(false);
      expect(await readData(data), `step ${String(step)}`).toEqual(files);
      expect(await readdir(parent), `step ${String(step)}`).toEqual(['data']);
      expect((await readdir(data)).sort(), `step ${String(step)}`).toEqual([
        '.hidden',
        'PG_VERSION',
        'base',
        'global',
        'postgresql.conf',
      ]);
      await rm(parent, { recursive: true });
    }
    expect(step).toBeGreaterThan(mode === 'rename' ? 6 : 15);
  } finally {
    await rm(base, { recursive: true, force: true });
  }
});

test("the clone gets this machine's own configuration, also from folders that it names, and none of its data", async () => {
  const base = await mkdtemp(join(tmpdir(), 'proxpanel-disk-'));
  try {
    const data = join(base, 'data');
    const old = `${data}.before-join-20261122T200000Z`;
    const own = {
      'postgresql.conf':
        "include_dir 'own'\nhba_file='access/hba.conf' # ours\nssl_crl_dir = pg_wal\nssl_ca_file = '/etc/ca'\n",
      'own/tls.conf': `ssl_cert_file = '${data}/tls/server.crt'\nssl_key_file = tls/keys/server.key\ninclude 'more/memory'\n`,
      'own/more/memory': "work_mem = '7MB'\n",
      'access/hba.conf': 'ours\n',
      'tls/server.crt': 'ours\n',
      'tls/keys/server.key': 'ours\n',
    };
    await makeData(old, { ...own, 'base/1/1249': 'old table\n', 'pg_wal/1': 'old\n', 'notes/plan': 'ours\n' });
    const mains = {
      'base/1/1249': 'new table\n',
      'pg_wal/2': 'new\n',
      'own/mains.conf': '',
      'access/hba.conf': "main's\n",
    };
    await makeData(data, mains);
    expect(runTool(['configure', data, old, 'port = 1', ''])).toMatchObject({ failed: false, stderr: '' });
    const clone = await readData(data);
    expect(clone).toMatchObject({ ...own, 'base/1/1249': 'new table\n', 'pg_wal/2': 'new\n' });
    // What main alone has in the folder would count here, too.
    for (const name of ['own/mains.conf', 'pg_wal/1', 'notes/plan']) expect(clone).not.toHaveProperty([name]);
  } finally {
    await rm(base, { recursive: true, force: true });
  }
});

test("the clone gets main's certificate of the cluster, and starts without one if main had none when the copy began", async () => {
  const base = await mkdtemp(join(tmpdir(), 'proxpanel-disk-'));
  try {
    const settings = "work_mem = '7MB'\nssl = 'on'\nssl_cert_file = 'proxpanel-tls.pem'\n";
    const mains = { 'proxpanel-tls.pem': "main's\n", 'proxpanel-tls-authorities.pem': "main's\n" };
    const configured = async (name: string, clone: Record<string, string>): Promise<unknown> => {
      const old = join(base, `${name}.before-join-20261122T200000Z`);
      await makeData(old, { 'proxpanel-tls.pem': 'ended\n', 'own.pem': 'ours\n' });
      await makeData(join(base, name), clone);
      expect(runTool(['configure', join(base, name), old, 'port = 1', ''])).toMatchObject({
        failed: false,
        stderr: '',
      });
      return readData(join(base, name));
    };
    const withSettings = { 'postgresql.auto.conf': `${settings}port = 1\n`, 'own.pem': 'ours\n' };
    expect(await configured('one', { ...mains, 'postgresql.auto.conf': settings })).toMatchObject({
      ...mains,
      ...withSettings,
    });
    const without = await configured('two', { 'postgresql.auto.conf': settings });
    expect(without).toMatchObject({ 'postgresql.auto.conf': "work_mem = '7MB'\nport = 1\n" });
    expect(without).not.toHaveProperty(['proxpanel-tls.pem']);
    // Without TLS of the cluster, main's other settings stay.
    const own = "ssl = 'on'\nssl_cert_file = 'server.crt'\n";
    expect(await configured('three', { 'postgresql.auto.conf': own })).toMatchObject({
      'postgresql.auto.conf': `${own}port = 1\n`,
    });
  } finally {
    await rm(base, { recursive: true, force: true });
  }
});

test('after an automatic repair, only the WAL from the fork on is kept, and no more than 10 such rests', async () => {
  const base = await mkdtemp(join(tmpdir(), 'proxpanel-disk-'));
  try {
    const data = join(base, 'data');
    const oldAt = (day: number): string => `${data}.before-rejoin-202611${String(day)}T200000Z`;
    const old = oldAt(25);
    const wal = (segment: string) => [`pg_wal/00000003${segment}`, 'wal\n'];
    const kept = Object.fromEntries([
      wal('00000002000000FF'),
      wal('0000000300000000'),
      ['pg_wal/00000003.history', 'x'],
    ]);
    const deleted = Object.fromEntries([wal('00000002000000FE'), wal('00000001000000FF')]);
    const others = { PG_VERSION: '17\n', '.hidden': 'x', 'base/1/1249': 'old table\n', 'pg_wal/archive_status/x': '' };
    await makeData(data, { PG_VERSION: '17\n' });
    await makeData(old, { ...kept, ...deleted, ...others });
    for (let day = 10; day < 22; day += 1) await makeData(oldAt(day), { 'pg_wal/000000010000000000000001': 'wal\n' });
    // An admin began this repair, and keeps all.
    await makeData(oldAt(22), { PG_VERSION: '17\n', 'pg_wal/000000010000000000000001': 'wal\n' });
    const keepWal = () => runTool(['keep_wal', data, old, '00000002000000FF']);
    const mark = (phase: string) => writeFile(`${data}.join-state`, `mode=rename\nphase=${phase}\naside=${old}\n`);
    await mark('moved');
    expect(keepWal()).toMatchObject({ failed: true, stderr: 'the repair has not ended\n' });
    expect(await readData(old)).toMatchObject(others);
    await mark('finished');
    expect(keepWal()).toMatchObject({ failed: false, stderr: '' });
    expect(await readData(old)).toEqual(kept);
    const days = (await readdir(base)).flatMap((name) => /before-rejoin-202611(\d\d)/.exec(name)?.slice(1) ?? []);
    expect(days).toEqual(['13', '14', '15', '16', '17', '18', '19', '20', '21', '22', '25']);
  } finally {
    await rm(base, { recursive: true, force: true });
  }
});

test('is POSIX sh that shellcheck finds nothing in', () => {
  const { stdout, status } = spawnSync('shellcheck', ['--shell=sh', '-'], {
    input: diskTool,
    encoding: 'utf8',
  });
  expect(stdout).toBe('');
  expect(status).toBe(0);
});
