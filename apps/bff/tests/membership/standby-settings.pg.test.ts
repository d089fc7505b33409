/** Settings and locales with which a member would not start (docs/safety.md#recovery-settings, docs/joining.md#locales). */
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { configureMain } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { expectRefusal, slotsOf, waitForStatus } from '../support/panel-status.ts';
import { runScript } from '../support/scripts.ts';

const SET_TARGET = "ALTER SYSTEM SET recovery_target_time = '2020-01-01'";
const RESET_TARGET = 'ALTER SYSTEM RESET recovery_target_time';
const ADD_LOCALE = /xx_YY\.utf8.*echo 'xx_YY\.UTF-8 UTF-8' >> \/etc\/locale\.gen && locale-gen/;

let testbed: Testbed;
let main: TestServer;
let other: TestServer;
let mainPanel: PanelClient;
let panel: PanelClient;
let secret: string;

beforeAll(async () => {
  testbed = await createTestbed();
  const options = { environment: { AUTO_FAILOVER: 'false' } };
  [main, other] = await Promise.all([testbed.addServer('main', options), testbed.addServer('other', options)]);
  [mainPanel, panel] = await Promise.all([main.panel().signIn(), other.panel().signIn()]);
  secret = (await configureMain(main, 'DC1 Primary')).clusterSecret;
}, 240_000);

afterAll(() => testbed.dispose());

const askToJoin = () =>
  panel.post<{ script_path: string }>('/api/cluster/setup-secondary', {
    main_address: main.url,
    cluster_secret: secret,
  });

/** Both servers share one machine, so main's catalog gets a locale that the machine lacks. */
const setLocale = (locale: string) =>
  main.postgres.query("UPDATE pg_database SET datctype = $1 WHERE datname = 'template0'", [locale]);

test('configure and join refuse a recovery target by name, on either server', async () => {
  await main.postgres.query(SET_TARGET);
  const ofMain = await askToJoin();
  await main.postgres.query(RESET_TARGET);
  expectRefusal(ofMain, 'PREFLIGHT_FAILED', /^On main:.*recovery_target_time.*postgresql\.auto\.conf:\d+/);
  await other.postgres.query(SET_TARGET);
  expectRefusal(await askToJoin(), 'PREFLIGHT_FAILED', /^On this server:.*recovery_target_time/);
  expectRefusal(await panel.post('/api/cluster/setup-main', {}), 'PREFLIGHT_FAILED', /recovery_target_time/);
  await other.postgres.query(RESET_TARGET);
  expect(await slotsOf(main)).toEqual([]);
});

test('join refuses a missing locale of any database, with the command that adds it', async () => {
  await setLocale('xx_YY.utf8');
  const reply = await askToJoin();
  await setLocale('C.utf8');
  expectRefusal(reply, 'PREFLIGHT_FAILED', ADD_LOCALE);
});

test.each([
  ['a database', () => setLocale('xx_YY.utf8')],
  [
    'a setting',
    () => appendFile(join(main.postgres.dataDirectory, 'postgresql.auto.conf'), "lc_time = 'xx_YY.utf8'\n"),
  ],
])('the script refuses the missing locale of %s before it stops anything', async (_, useLocale) => {
  const script = await panel.expectOk(askToJoin());
  await useLocale();
  const { exitCode, output } = await runScript(other, script.script_path);
  await setLocale('C.utf8');
  await main.postgres.query('ALTER SYSTEM RESET lc_time');
  expect(exitCode, output).toBe(2);
  expect(output).toMatch(ADD_LOCALE);
  expect(output).not.toContain('[stop]');
});

test('a target that main gets later is not cloned, and is critical on both pages', async () => {
  const script = await panel.expectOk(askToJoin());
  await main.postgres.query(SET_TARGET);
  const { exitCode, output } = await runScript(other, script.script_path);
  expect(exitCode, output).toBe(0);
  for (const each of [mainPanel, await panel.signIn()]) {
    const { notices } = await waitForStatus(each, 'the verdict', ({ verdict }) => verdict.code === 'recovery_setting');
    expect(notices.filter(({ code }) => code === 'recovery_setting')).toMatchObject([
      { severity: 'critical', sentence: expect.stringMatching(/DC1 Primary.*recovery_target_time/) as string },
    ]);
  }
  expect(await main.postgres.query("SELECT FROM pg_stat_file('standby.signal')")).toHaveLength(1);
  await main.postgres.query(RESET_TARGET);
  await waitForStatus(panel, 'the notice to end', ({ verdict }) => verdict.code === 'auto_off');
});
