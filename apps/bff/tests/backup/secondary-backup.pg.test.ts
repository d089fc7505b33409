/** A secondary dumps its own copy (docs/backup.md#on-a-secondary). */
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { setChecksums } from '@proxpanel/testbed/data-checksums';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { root } from '@proxpanel/testbed/paths';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { runBackupScript } from '../compatibility/nightly-backup.ts';
import { cli } from '../support/command-line.ts';
import { overwritePage } from '../support/damage.ts';
import { addSubscriber, readStatus, waitForStatus } from '../support/panel-status.ts';
import { promote } from '../support/promotions.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({ control: true, timers: 'long' });
  await addSubscriber(pair.onePanel, 'anna');
}, 300_000);

afterAll(() => pair.testbed.dispose());

const pathOn = (server: TestServer, name: string) => join(server.directory, name);

/**
 * The test restore needs the installed package, and room.system.test.ts has the full disks. While the file `slow` exists, the dump
 * and the pause after it go on.
 */
function backUp(server: TestServer) {
  mkdirSync(pathOn(server, 'backups'), { recursive: true, mode: 0o700 });
  const script = `umask 077
    LOCK=$PWD/lock CLEAR_WORK=$PWD/clear SLOW=$PWD/slow SERVER=${server.name} MAX_STEP_SECONDS=60
    say 7 >"backups/$MARKER"
    find_postgres() { :; }
    run_again() { cd "$(dirname "$SLOW")" && exec bash -c "$BASH_EXECUTION_STRING"; }
    test_path() { say .; }
    room_in() { say $((10 ** 12)); }
    test_archive() { check_archive "$1"; }
    sleep() { while [[ -e $SLOW ]]; do command sleep 0.1; done; }
    in_database() { if [[ $* == *' pg_dump '* ]]; then : >"$SLOW.reached" && sleep; fi; "$@"; }
    make_backup backups`;
  return runBackupScript(root, script, server.directory, server);
}

async function backUpDuring(server: TestServer, fault: () => Promise<void>) {
  writeFileSync(pathOn(server, 'slow'), '');
  rmSync(pathOn(server, 'slow.reached'), { force: true });
  const running = backUp(server);
  await waitFor(() => existsSync(pathOn(server, 'slow.reached')), { describe: 'the dump to begin' });
  await fault();
  rmSync(pathOn(server, 'slow'));
  return running;
}

async function failuresIn(main: TestServer) {
  const rows = await main.postgres.query<{ message: string }>(
    "SELECT message FROM cluster_events WHERE details ->> 'state' = 'failed'",
  );
  return rows.map(({ message }) => message);
}

async function expectFailed(...servers: string[]) {
  for (const panel of pair.panels.values()) {
    const failed = async () =>
      (await readStatus(panel)).conditions?.flatMap(({ code, sentence }) =>
        code === 'backup_failed' ? /"(.*?)"/.exec(sentence)?.[1] : [],
      );
    await expect.poll(failed, { timeout: 30_000 }).toEqual(servers);
  }
}

test('a dump that holds up replay gives way at once, and is tried again without an alert', async () => {
  const { one: main, other: secondary } = pair;
  const { exitCode, stdout } = await backUpDuring(secondary, async () => {
    await main.postgres.query('ALTER TABLE subscribers ALTER note SET DEFAULT $$$$; CREATE TABLE later ()');
    await waitFor(
      async () => (await secondary.postgres.query("SELECT FROM pg_class WHERE relname = 'later'")).length > 0,
      {
        describe: 'replay to go on',
      },
    );
    const conflicts = await secondary.postgres.query('SELECT FROM pg_stat_database_conflicts WHERE confl_lock > 0');
    expect(conflicts, "PostgreSQL's own limit has ended the dump").toEqual([]);
  });
  expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/Trying once more.*Saved: /s)]);
  expect(readdirSync(pathOn(secondary, 'backups')).filter((name) => name.endsWith('.tar'))).toHaveLength(1);
  expect(await failuresIn(main)).toEqual([]);
});

test('a switchover ends the dump, and the new main tries again without an alert', async () => {
  const { exitCode, stdout } = await backUpDuring(pair.other, async () => {
    await promote(pair.otherPanel, { mode: 'switchover' });
    await waitUntilSettled(pair);
  });
  expect([exitCode, stdout]).toEqual([0, expect.stringMatching(/Trying once more.*Saved: /s)]);
  expect(await failuresIn(pair.other)).toEqual([]);
});

test("neither a secondary's success nor its `off` hides main's failure, and main's success not the secondary's", async () => {
  const { other: main, one: secondary } = pair;
  const report = async (server: TestServer, ...words: string[]) =>
    expect((await cli(server, 'backup-report', '--server', server.name, ...words)).stderr).toBe('');
  await report(main, 'failed');
  await report(secondary, 'off');
  await report(secondary, 'verified');
  await report(secondary, 'failed');
  await expectFailed(main.name, secondary.name);
  await report(main, 'verified');
  await expectFailed(secondary.name);
  // As if it had become main since.
  await cli(main, 'backup-report', '--server', secondary.name, 'verified');
  await expectFailed();
  expect((await cli(secondary, 'backup-choice')).stdout).toBe('');
  await report(main, 'off');
  await expect
    .poll(async () => (await cli(secondary, 'backup-choice')).stdout, { timeout: 30_000 })
    .toContain('turned off');
});

test('a dump that meets damage is reported as damage, also without checksums', async () => {
  const { other: main, one: secondary } = pair;
  await setChecksums(secondary.postgres, false);
  // The panel never reads this table.
  await main.postgres.query('CREATE TABLE billing AS SELECT 1 AS amount');
  await overwritePage(main, secondary, 'billing');
  await waitUntilSettled(pair);
  expect((await backUp(secondary)).exitCode).toBe(1);
  const isDamaged = ({ nodes }: ClusterStatus) =>
    nodes.some(({ damage }) => damage?.message.includes('invalid page in block 0') === true);
  const status = await waitForStatus(panelOf(pair, main), 'the damage', isDamaged, 60_000);
  expect([status.verdict, ...status.verdict.also].map(({ code }) => code)).toContain('data_damaged');
});
