/** An old main, whose outside world is in memory, keeps the rows that only it has (docs/failover.md#rows-of-the-old-main). */
import { Fault } from '@proxpanel/contracts/fault';
import type { FoundRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { MissingRows } from '../../ports/lost-row-ports.ts';
import { requireMembership } from '../../state/membership.ts';
import { peerOf } from '../../testing/node-file.ts';
import { anOldMain, divergence, foundRow } from '../../testing/old-main-in-memory.ts';
import { keepLostRows } from './keep-lost-rows.ts';
import { countOf } from './lost-row.ts';
import { makeList } from './make-list.ts';

const noLimit = new AbortController().signal;
const rowWith = (username: string, changes: Partial<FoundRow> = {}): FoundRow => ({
  ...foundRow,
  old: { username, id: '1' },
  ...changes,
});

test('main has the whole list before it counts here, and each list is made only once', async () => {
  await using old = await anOldMain();
  const { context, world } = old;
  const { finish } = context.lostRowFiles;
  const sentBefore: unknown[] = [];
  context.lostRowFiles.finish = (list) => {
    sentBefore.push(world.sent.at(-1)?.list);
    return finish(list);
  };
  const [list, same] = await Promise.all([keepLostRows(context, noLimit), keepLostRows(context, noLimit)]);
  expect(same).toBe(list);
  expect(list).toMatchObject({
    node_id: 2,
    node_name: 'DC1 Primary',
    fork_lsn: '0/3000000',
    last_lsn: '0/3001600',
    gaps: [],
    tables: [{ name: 'subscribers', created: 1, changed: 0, deleted: 0, newest_at: null }],
  });
  expect(sentBefore).toEqual([list]);
  expect(world.sent).toEqual([
    { list_id: list?.id, is_first: true, rows: [foundRow], next_xid: 7, list: null },
    { list_id: list?.id, is_first: false, rows: [], next_xid: 0, list },
  ]);
  expect(world.rows).toMatchObject([{ table: 'subscribers', act: 'created', old: { username: 'anna' }, main: null }]);
  expect(await keepLostRows(context, noLimit)).toBe(list);
  expect(world.sent).toHaveLength(2);
});

test.each([
  ['another server’s', { node_id: 3 }],
  ['one of an earlier divergence', { last_lsn: '0/3000100' }],
])('a list that is %s does not count', async (_, changes) => {
  await using old = await anOldMain();
  const { fork_lsn, own_last_lsn: last_lsn } = divergence;
  old.world.lists.push({ node_id: 2, fork_lsn, last_lsn, ...changes } as LostRowList);
  await keepLostRows(old.context, noLimit);
  expect(old.world.lists).toHaveLength(2);
});

test('rows go to main in parts that it can read', async () => {
  await using old = await anOldMain();
  const { context, world } = old;
  world.found = Array.from({ length: 401 }, (_, index) => rowWith(String(index)));
  await keepLostRows(context, noLimit);
  expect(world.sent.map(({ rows }) => rows.length)).toEqual([200, 200, 1, 0]);
  expect(world.sent.map((part) => part.is_first)).toEqual([true, false, false, false]);
  expect(world.rows.map((row) => row.old?.['username'])).toEqual(world.found.map((row) => row.old?.['username']));

  Object.assign(world, { lists: [], sent: [] });
  const [long, longest] = ['x'.repeat(90_000), 'x'.repeat(250_000)];
  world.found = [longest, long, long, long, longest].map((text) => rowWith(text));
  await keepLostRows(context, noLimit);
  expect(world.sent.map(({ rows }) => rows.length)).toEqual([1, 2, 1, 1, 0]);

  Object.assign(world, { lists: [], sent: [], found: [] });
  await keepLostRows(context, noLimit);
  expect(world.sent.map(({ rows }) => rows.length)).toEqual([0]);
});

test('what main has too is not in the list, and what nobody has any more is counted', async () => {
  await using old = await anOldMain();
  const { context, world } = old;
  const gone = { old: null, act: 'deleted' } as const;
  const [same, unknown] = [rowWith('same'), rowWith('', gone)];
  world.found = [
    ...[same, same, same, rowWith('lost'), rowWith('other'), rowWith('', { ...gone, table: 'users' })],
    ...[unknown, unknown, rowWith('', { ...gone, may_be_new: true })],
  ];
  world.versionOf = ({ old: row, table }) => {
    const main = table === 'users' || row?.['username'] === 'other' ? { username: 'main’s', id: '1' } : row;
    const isLost = row?.['username'] === 'lost';
    const act = table === 'users' ? 'deleted' : isLost ? 'created' : 'changed';
    return { act, main: isLost ? null : main, is_changed_on_main: false };
  };
  world.missing = { ...world.missing, vanished: 2 };
  const list = await keepLostRows(context, noLimit);
  expect(world.rows.map(({ act, old: row, main }) => [act, row?.['username'], main?.['username']])).toEqual([
    ['created', 'lost', undefined],
    ['changed', 'other', 'main’s'],
    ['deleted', undefined, 'main’s'],
  ]);
  expect(list?.tables).toMatchObject([
    { name: 'subscribers', created: 1, changed: 1, deleted: 0 },
    { name: 'users', created: 0, changed: 0, deleted: 1 },
  ]);
  expect(list && countOf(list)).toBe(3);
  expect(list?.gaps).toMatchObject([
    { code: 'unknown_rows', sentence: 'Changes that are missing, because neither server has their rows any more: 4.' },
  ]);
});

test.each([
  [{ unreadable: 'a record is damaged' }, 'unreadable'],
  [{ mayBeginEarlier: true }, 'began_earlier'],
  [{ isStartRemoved: true }, 'start_removed'],
  [{ leftOut: 1 }, 'too_many'],
  [{ vanished: 1 }, 'unknown_rows'],
  [{ accountingVanished: 1 }, 'unknown_rows'],
  [{ removedTables: 1 }, 'removed_tables'],
  [{ structure: 1 }, 'structure'],
  [{ elsewhere: 1 }, 'other_databases'],
  [{ shortened: 1 }, 'long_values'],
] satisfies [Partial<MissingRows>, string][])(
  'a list from which something is missing says so: %o',
  async (missing, code) => {
    await using old = await anOldMain();
    old.world.missing = { ...old.world.missing, ...missing };
    expect((await keepLostRows(old.context, noLimit))?.gaps.map((gap) => gap.code)).toEqual([code]);
  },
);

test('a secret is only a code, and the code depends on the cluster', async () => {
  await using old = await anOldMain();
  const { context } = old;
  const { read } = context.lostRows;
  const codes: string[] = [];
  context.seal.prove = (secret, text) =>
    `${text} with ${secret === context.nodeFile.get().membership?.secret}, and more`;
  context.lostRows.read = (options) => {
    codes.push(options.hide('a'));
    expect([options.fork, options.end]).toEqual([0x300_0000n, 0x300_1600n]);
    return read(options);
  };
  await keepLostRows(context, noLimit);
  expect(codes).toEqual(['a with true,']);
});

test('a list that main has not compared as a whole is none', async () => {
  await using old = await anOldMain();
  old.world.versionOf = () => null;
  await expect(keepLostRows(old.context, noLimit)).rejects.toMatchObject({ code: 'BAD_REPLY' });
  old.world.versionOf = () => ({ act: 'created', main: null, is_changed_on_main: false });
  old.world.fault = new Fault('HOST_FAULT', 'pg_waldump is missing.');
  await expect(keepLostRows(old.context, noLimit)).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect(old.world.lists).toEqual([]);
  old.world.fault = null;
  expect(await keepLostRows(old.context, noLimit)).not.toBeNull();
});

test('nobody makes a list without a divergence, without its fork, or without main', async () => {
  await using followed = await anOldMain({ divergence: null });
  expect(await keepLostRows(followed.context, noLimit)).toBeNull();
  await followed.context.nodeFile.update((file) => ({ ...file, membership: null }));
  expect(await keepLostRows(followed.context, noLimit)).toBeNull();
  await using unknown = await anOldMain({ divergence: { ...divergence, fork_lsn: null } });
  await expect(keepLostRows(unknown.context, noLimit)).rejects.toThrow(/not known where the data/);
  await using alone = await anOldMain({ peers: [peerOf(2)] });
  await expect(keepLostRows(alone.context, noLimit)).rejects.toThrow(/does not know yet where the new main is/);
});

test('a part may have exactly 200 000 bytes', async () => {
  await using old = await anOldMain();
  const half = rowWith('x'.repeat(100_000 - JSON.stringify(rowWith('')).length));
  old.world.found = [half, half];
  await keepLostRows(old.context, noLimit);
  expect(old.world.sent.map(({ rows }) => rows.length)).toEqual([2, 0]);
});

test('sessions leave room in the file for the other rows', async () => {
  await using old = await anOldMain();
  const session = rowWith('x'.repeat(1_000_000), { table: 'radacct' });
  old.world.found = [...Array.from({ length: 180 }, () => session), rowWith('anna')];
  expect(await keepLostRows(old.context, noLimit)).toMatchObject({
    tables: [{ name: 'radacct', created: 174 }, { name: 'subscribers' }],
    gaps: [{ code: 'too_much_accounting', sentence: expect.stringMatching(/^6 records/) }],
  });
});

test('an unsigned reply means "no journal" only from a main that does not offer one', async () => {
  await using old = await anOldMain();
  const { context, server } = old;
  const { read } = context.lostRows;
  context.lostRows.read = async (options) => {
    await options.compareJournals?.({ range: { after_lsn: '0/1', fork_lsn: '0/2' }, ids: [] });
    return read(options);
  };
  for (const { answers } of server.members.values())
    answers['compareJournals'] = () => Promise.reject(new Fault('BAD_REPLY', 'A proxy.'));
  context.memory.probes.set(1, { reply: { offers_journal: true } } as never);
  await expect(keepLostRows(context, noLimit)).rejects.toThrow('A proxy.');
  context.memory.probes.set(1, { reply: {} } as never);
  expect(await keepLostRows(context, noLimit)).toMatchObject({ gaps: [] });
});

test.each([
  ['a list of lost rows', 'takeLostRows', {}, true],
  ['main’s last list before going back', 'takeComparedRows', { operationId: 'going back' }, true],
  ['a comparison', 'takeComparedRows', {}, false],
] as const)('whether %s has the passwords', async (_, route, more, hasPasswords) => {
  await using old = await anOldMain();
  const { context, server, world } = old;
  const sealed = { password_sealed: 'secret' };
  world.found = [rowWith('anna', { sealed })];
  for (const { answers } of server.members.values()) answers[route] = answers['takeLostRows'] ?? (() => undefined);
  await makeList(context, requireMembership(context.nodeFile.get()), {
    ...{ other: peerOf(1), route, files: context.lostRowFiles, gapsOf: () => [], ...more },
    ...{ read: { fork: 1n, end: 2n, signal: noLimit }, head: { fork_lsn: '0/1', last_lsn: '0/2' } },
  });
  expect(world.sent[0]?.rows.map((row) => row.sealed)).toEqual([hasPasswords ? sealed : undefined]);
});

test('a list says when the histories parted, by which main finds its own new payments', async () => {
  await using old = await anOldMain();
  const { lostRows } = old.context;
  const { read } = lostRows;
  const forkedAt = '2040-01-01T10:00:00.000Z';
  lostRows.read = async (options) => ({ ...(await read(options)), forkedAt });
  expect(await keepLostRows(old.context, noLimit)).toMatchObject({ forked_at: forkedAt, next_xid: 7 });

  lostRows.read = read;
  Object.assign(old.world, { lists: [], found: [] });
  expect(await keepLostRows(old.context, noLimit)).not.toHaveProperty('forked_at');
});
