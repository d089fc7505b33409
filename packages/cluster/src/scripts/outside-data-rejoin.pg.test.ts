import { readlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { subscribersOf } from './testing/join-fixture.ts';
import { addTablespace, moveWal } from './testing/outside-data.ts';
import { keptBeside, putIntoRecovery, subscribersSavedIn, test } from './testing/rejoin-fixture.ts';

// pg_basebackup waits until its data are on the disk, and other programs use this disk too.
vi.setConfig({ testTimeout: 300_000 });

// Tests data that lie outside the data directory: tablespaces, and a linked pg_wal (docs/joining.md#the-script).

test(
  'an old main with a tablespace is repaired by a clone, and its old rows stay',
  { tags: 'long' },
  async ({ parted }) => {
    const { fixture, own } = parted;
    await own.query('SELECT pg_promote()');
    const location = await addTablespace(fixture, own, 'own_space');
    await own.query('CHECKPOINT');
    await putIntoRecovery(own);
    const result = await fixture.run(await parted.write());
    expect(result.output).toContain("Cloning main's whole database instead");
    expect(result.output).toContain(`These directories belong to the old data too: ${location}`);
    expect(result.exitCode).toBe(0);
    expect(await subscribersOf(own)).toEqual(['before the fork', 'on main']);
    const saved = (await keptBeside(own)).find((name) => name.includes('.before-rejoin-'));
    expect(await subscribersSavedIn(own, saved ?? 'none')).toEqual(['before the fork', 'only on the old main']);
  },
);

test('a rewind leaves the WAL on its own disk, and does not change the old WAL', async ({ parted }) => {
  const { fixture, own } = parted;
  const disk = await moveWal(fixture, own);
  const result = await fixture.run(await parted.write());
  expect(result.output).toContain('rewinding from last common checkpoint');
  expect(result.exitCode).toBe(0);
  expect(await subscribersOf(own)).toEqual(['before the fork', 'on main']);
  expect(await readlink(join(own.dataDirectory, 'pg_wal'))).toMatch(new RegExp(`^${disk}/proxpanel-`));
  const saved = (await keptBeside(own)).find((name) => name.includes('.before-rejoin-'));
  expect(await subscribersSavedIn(own, saved ?? 'none')).toEqual(['before the fork', 'only on the old main']);
});
