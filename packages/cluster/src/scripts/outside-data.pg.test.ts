import { chmod, readdir, readlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { subscribersOf } from './testing/join-fixture.ts';
import { addTablespace, moveWal } from './testing/outside-data.ts';
import { test } from './testing/two-servers.ts';

// pg_basebackup waits until its data are on the disk, and other programs use this disk too.
vi.setConfig({ testTimeout: 300_000 });

// Tests data that lie outside the data directory: tablespaces, and a linked pg_wal (docs/joining.md#the-script).

test(
  'a clone takes no directory of the old data, its WAL stays on its disk, and a killed clone leaves nothing',
  { tags: 'long' },
  async ({ servers }) => {
    const { fixture, own, control } = servers;
    const disk = await moveWal(fixture, own);
    // Both servers are on this machine. So the directory is full already, as on a server that joins for the second time.
    const location = await addTablespace(fixture, fixture.main, 'space');
    const before = await readdir(location);
    const script = await fixture.write(control);
    const killed = await fixture.startSlowClone(script);
    killed.process.kill('SIGKILL');
    await killed.ended;
    expect((await fixture.run(script, { args: ['--rollback'] })).output).toContain('The old database is back');
    expect(await subscribersOf(own)).toEqual(['before the join']);
    expect(await readdir(location)).toEqual(before);
    expect(await readdir(disk)).toEqual(['wal']);

    fixture.panel.forget();
    const joined = await fixture.run(script);
    expect(joined.output).toContain('[done]');
    await fixture.main.query(`INSERT INTO in_space VALUES ('later')`);
    const rows = () => own.query('SELECT name FROM in_space ORDER BY name');
    await waitFor(async () => (await rows()).length === 2, { describe: 'the row in the tablespace' });
    expect(await readlink(join(own.dataDirectory, 'pg_wal'))).toMatch(new RegExp(`^${disk}/proxpanel-`));

    // The old data still have their own WAL.
    const back = await fixture.run(script, { args: ['--rollback', '--force'] });
    expect(back.exitCode).toBe(0);
    expect(await subscribersOf(own)).toEqual(['before the join']);
    fixture.panel.forget();
    expect((await fixture.run(script)).output).toContain('[done]');
    expect(await rows()).toHaveLength(2);
  },
);

test('a tablespace that PostgreSQL cannot make here is named before anything is stopped', async ({ servers }) => {
  const { fixture, own, control } = servers;
  const location = await addTablespace(fixture, fixture.main, 'space');
  await chmod(location, 0o555);
  const started = 'SELECT pg_postmaster_start_time()::text AS at';
  const before = await own.query(started);
  const result = await fixture.run(await fixture.write(control));
  // Otherwise only root could remove the directory.
  await chmod(location, 0o700);
  expect(result.output).toContain(`Main has a tablespace in ${location}. PostgreSQL cannot write into ${location}`);
  expect(result.exitCode).toBe(2);
  expect(await own.query(started)).toEqual(before);
});
