import { spawn, spawnSync } from 'node:child_process';
import { chown, copyFile, mkdir, readdir, readFile, stat, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { expect, vi } from 'vitest';
import { subscribersOf } from './testing/join-fixture.ts';
import { layLinks } from './testing/link-layer.ts';
import { test } from './testing/two-servers.ts';

// pg_basebackup waits until its data are on the disk, and other programs use this disk too.
vi.setConfig({ testTimeout: 300_000 });

// Root runs the script, and the data belong to another user. These tests are this user, who wants to be root
// (docs/safety.md#root).

test('a link at the name of a file that the script writes leads root to no other file', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const victim = join(fixture.workspace.directory, 'of-root');
  await writeFile(victim, 'precious', { mode: 0o600 });
  for (const name of ['.join-state.new', '.join-lock']) await symlink(victim, `${own.dataDirectory}${name}`);
  const joined = await fixture.run(await fixture.write(control));
  expect(joined.output).toContain('[done]');
  expect(await readFile(victim, 'utf8')).toBe('precious');
  expect((await stat(victim)).uid).toBe(0);
  expect(await subscribersOf(own)).toEqual(['on main']);
});

test(
  'links at every name that appears while the script runs lead root to no file of its own',
  { tags: 'long' },
  async ({ servers }) => {
    const { fixture, own, control } = servers;
    const { uid, gid } = await stat(own.dataDirectory);
    const above = dirname(own.dataDirectory);
    await chown(above, uid, gid);
    await using links = await layLinks(fixture.workspace, { uid, gid }, [above, own.dataDirectory]);
    const before = await links.describeRootsFiles();
    // This user can always keep the script from its end: the data are theirs. Each name is attacked once, so each run comes further.
    const isNearItsEnd = () => fixture.panel.said.some((phase) => phase.startsWith('streaming:'));
    for (let run = 0; run < 8 && !isNearItsEnd(); run += 1) {
      fixture.panel.forget();
      const { process, ended } = fixture.start(await fixture.write(control));
      const isOver = () => isNearItsEnd() || process.exitCode !== null || process.signalCode !== null;
      await waitFor(isOver, { describe: 'the script to come to its end' });
      process.kill('SIGTERM');
      await ended;
    }
    expect(isNearItsEnd()).toBe(true);
    expect(links.laid.length, links.laid.join(' ')).toBeGreaterThan(5);
    expect(await links.describeRootsFiles()).toBe(before);
  },
);

test('programs that the owner names run as the owner', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const { uid, gid } = await stat(own.dataDirectory);
  const programs = join(fixture.workspace.directory, 'programs');
  await mkdir(programs);
  await chown(programs, uid, gid);
  const ran = join(programs, 'ran');
  const version = `echo "pg_basebackup (PostgreSQL) ${own.version}.1"`;
  for (const name of ['pg_ctl', 'pg_basebackup', 'psql', 'pg_isready', 'pg_controldata']) {
    await writeFile(join(programs, name), `#!/bin/sh\nid -u >>'${ran}'\n${version}\n`, { mode: 0o755 });
  }
  await copyFile('/bin/sleep', join(programs, 'postgres'));
  // As after a crash: postmaster.pid has a number that another process has got since.
  await own.stop('immediate');
  const other = spawn(join(programs, 'postgres'), ['600'], { uid, gid, stdio: 'ignore' });
  try {
    await writeFile(join(own.dataDirectory, 'postmaster.pid'), `${String(other.pid)}\n`);
    await fixture.run(await fixture.write(control), { args: ['--dry-run'], environment: { PROXPANEL_PG_BINDIR: '' } });
    const users = await waitFor(() => readFile(ran, 'utf8'), { describe: 'a program to run' });
    expect(new Set(users.trim().split('\n'))).toEqual(new Set([String(uid)]));
  } finally {
    other.kill('SIGKILL');
  }
});

test('another user of the machine cannot keep the script from its work', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const above = dirname(own.dataDirectory);
  const nobody = { uid: 65_534, gid: 65_534 };
  const locker = spawn('flock', ['--no-fork', above, 'sleep', '600'], { ...nobody, stdio: 'ignore' });
  try {
    await waitFor(() => spawnSync('flock', ['-n', above, 'true']).status === 1, { describe: 'the lock to be held' });
    const result = await fixture.run(await fixture.write(control), { args: ['--dry-run'] });
    expect(result.output).toContain('Nothing was changed. A real run would now');
  } finally {
    locker.kill('SIGKILL');
  }
});

test('a data directory in a directory of root: the old data stay inside it', { tags: 'long' }, async ({ servers }) => {
  const { fixture, own, control } = servers;
  await chown(dirname(own.dataDirectory), 0, 0);
  const running = await fixture.startSlowClone(await fixture.write(control));
  running.process.kill('SIGKILL');
  await running.ended;
  fixture.panel.forget();
  const joined = await fixture.run(await fixture.write(control));
  expect(joined.output).toContain('[done]');
  expect(await subscribersOf(own)).toEqual(['on main']);
  const kept = (await readdir(own.dataDirectory)).filter((name) => /^\.(join|before)-/.test(name)).toSorted();
  expect(kept).toEqual([expect.stringMatching(/^\.before-join-/), '.join-state']);
});
