import { expect, test } from 'vitest';
import { seenByMain } from '../testing/seen-cluster.ts';
import { watchDisks } from './watch-disks.ts';

const GB = 1_000_000_000;

test('the three disks are measured, WAL by PostgreSQL itself, and the time left comes from the last hour', async () => {
  const { context, pass } = seenByMain();
  let freeBytes = 40 * GB;
  const usage = () => ({ usedPercent: 50, freeBytes });
  Object.assign(context.own, { stateDirectory: '/state' });
  let state = 'writable';
  Object.assign(context, {
    database: { view: () => ({ state, dataDirectory: '/data' }) },
    // The panel may not look into the data directory.
    host: { diskUsage: (path: string) => Promise.resolve(path === '/data/pg_wal' ? null : usage()) },
    replication: { diskUsage: () => Promise.resolve({ data: null, wal: { usedPercent: 10, freeBytes: 90 * GB } }) },
  });
  await watchDisks(context);
  expect(context.memory.disks).toEqual([
    { name: 'data', usedPercent: 50, freeBytes, lastsMs: null },
    { name: 'wal', usedPercent: 10, freeBytes: 90 * GB, lastsMs: null },
    { name: 'state', usedPercent: 50, freeBytes, lastsMs: null },
  ]);
  pass(1_800_000);
  freeBytes = 30 * GB;
  await watchDisks(context);
  expect(context.memory.disks.map(({ lastsMs }) => lastsMs)).toEqual([5_400_000, null, 5_400_000]);
  // The copy has ended. For the rest of the hour, the disk does not fill any more.
  pass(900_000);
  await watchDisks(context);
  expect(context.memory.disks.map(({ lastsMs }) => lastsMs)).toEqual([null, null, null]);
  // PostgreSQL is down, and so cannot say how full the disk of its WAL is.
  state = 'down';
  await watchDisks(context);
  expect(context.memory.disks[1]).toMatchObject({ name: 'wal', usedPercent: 10 });
});

test('inodes have their own time left, and a tablespace is listed while it exists', async () => {
  const { context, pass } = seenByMain();
  const usage = (free: number) => ({ usedPercent: 50, freeBytes: GB, inodes: { usedPercent: 90, free } });
  let tablespace: object | undefined = usage(4_000);
  Object.assign(context, {
    database: { view: () => ({ state: 'writable', dataDirectory: '/data', isSuperuser: true }) },
    host: { diskUsage: () => Promise.resolve(usage(9_000)) },
    replication: { diskUsage: () => Promise.resolve({ data: null, wal: null, tablespace }) },
  });
  const listed = () => context.memory.disks.filter(({ name }) => name === 'tablespace');
  await watchDisks(context);
  pass(1_800_000);
  tablespace = usage(3_000);
  await watchDisks(context);
  expect(listed()).toMatchObject([{ lastsMs: null, inodes: { free: 3_000, lastsMs: 5_400_000 } }]);
  tablespace = undefined;
  await watchDisks(context);
  expect(listed()).toEqual([]);
});
