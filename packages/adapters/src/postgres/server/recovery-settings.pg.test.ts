import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { defaultPostgres } from '@proxpanel/testbed/postgres-programs';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { connect, type TestConnections } from '../testing/test-database.ts';
import { findUnmetNeeds, readCloneNeeds } from './clone-needs.ts';
import { readRecoverySettings } from './recovery-settings.ts';

const major = Number(defaultPostgres().version);
let server: PostgresServer;
let connections: TestConnections;
let pool: TestConnections['cluster'];
let file: string;
let original: string;
const write = (lines: string): Promise<void> => writeFile(file, `${original}\n${lines}\n`);

beforeAll(async () => {
  server = await startPostgres();
  connections = connect(server);
  pool = connections.cluster;
  file = join(server.dataDirectory, 'postgresql.conf');
  original = await readFile(file, 'utf8');
});

afterEach(async () => {
  await write('');
  await server.query('ALTER SYSTEM RESET ALL');
});

afterAll(async () => {
  await connections[Symbol.asyncDispose]();
  await server.dispose();
});

test.each([
  ["recovery_target_time = '2020-01-01'", 'breaks'],
  ['RECOVERY_TARGET immediate # from the restore\r', 'breaks'],
  ["recovery_target_lsn = '0/1'", 'breaks'],
  ['recovery_target_name = before', 'breaks'],
  ['recovery_target_xid = 700', 'breaks'],
  ['recovery_target_timeline = 7', 'breaks'],
  ["recovery_min_apply_delay = '0.5h'", 'breaks'],
  ['hot_standby = No', 'breaks'],
  ...(major < 17 ? [] : [['sync_replication_slots = on', 'breaks']]),
  ...(major < 16 ? [['promote_trigger_file = trigger', 'breaks']] : []),
  ["restore_command = 'removed-tool --password=secret %f %p'", 'broken_command'],
  ['recovery_end_command = \'"/opt/old tools/end" %r\'', 'broken_command'],
  ["archive_cleanup_command = './PG_VERSION'", 'broken_command'],
  ["restore_command = 'cp %x %p'", major < 16 ? 'runs' : 'broken_command'],
  ["restore_command = 'cp /archive/%f %p'", 'runs'],
  ["restore_command = 'if true; then KEY=100%% cp %f %p; fi'", 'runs'],
])('%s is found before it is active', async (line, effect) => {
  await write(line);
  const source = `${file}:${String(original.split('\n').length + 1)}`;
  expect(await readRecoverySettings(pool)).toEqual([{ name: line.split(' ')[0]?.toLowerCase(), effect, source }]);
});

test('harmless values and archiving are accepted', async () => {
  await write(`recovery_target_action = promote\nrecovery_min_apply_delay = 0min\nhot_standby = TRUE
    recovery_target_name = before\nrecovery_target_name = ''\narchive_mode = on\narchive_command = 'removed-tool'`);
  expect(await readRecoverySettings(pool)).toEqual([]);
});

test('a setting that postgresql.auto.conf overrides counts only before a clone', async () => {
  await write('recovery_target_name = before');
  await server.query("ALTER SYSTEM SET recovery_target_name = ''");
  expect(await readRecoverySettings(pool)).toEqual([]);
  expect(await readRecoverySettings(pool, true)).toMatchObject([{ name: 'recovery_target_name' }]);
});

test('a clone needs the programs and locales of the copied settings, and the collations of columns', async () => {
  await write("recovery_end_command = 'not-copied'\nlc_time = 'not_COPIED'");
  await server.query("ALTER SYSTEM SET restore_command = 'removed-tool %f'");
  await server.query("ALTER SYSTEM SET lc_monetary = 'C.utf8'");
  await server.query('CREATE TABLE names (name text COLLATE "und-x-icu")');
  const needs = await readCloneNeeds(pool);
  const programs = [{ setting: 'restore_command', program: 'removed-tool' }];
  expect(needs).toEqual({ locales: ['C.UTF-8', 'C.utf8'], icu: true, programs });
  const locales = ['xx_YY.UTF-8', "it's; true"];
  const unmet = await findUnmetNeeds(pool, { ...needs, locales: [...needs.locales, ...locales] });
  expect(unmet).toEqual({ locales, icu: false, programs });
});

test('a target that was removed from the files counts until the restart', async () => {
  await write('recovery_target_name = before');
  await server.stop();
  await server.start();
  await write('');
  expect(await readRecoverySettings(pool)).toEqual([{ name: 'recovery_target_name', effect: 'breaks', source: null }]);
});
