/** Tests what an admin or another program has changed in PostgreSQL, and what the page would otherwise hide. */
import { beforeAll, expect, test } from 'vitest';
import { panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { cli, paste } from '../support/command-line.ts';
import { readStatus, waitForStatus } from '../support/panel-status.ts';
import { sharedPair } from '../support/shared-pair.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
});

test('the log of main has the line for pg_hba.conf at the set-up, and the real lines at the join', () => {
  const log = pair.one.bff.readLog();
  expect(log).toContain('host replication +replicator <secondary_ip>/32 scram-sha-256');
  expect(log).toContain(`hostssl replication +replicator ${pair.other.address}/32 scram-sha-256`);
});

test('writes that wait for an unknown standby are told, and the command of the notice lets them go on', async () => {
  const { main } = await waitUntilSettled(pair);
  const panel = panelOf(pair, main);
  await main.postgres.query(`ALTER SYSTEM SET synchronous_standby_names = 'reports'`);
  await main.postgres.query('SELECT pg_reload_conf()');
  const written = main.postgres.query('CREATE TABLE waits ()');
  const { notices } = await waitForStatus(panel, 'the page to tell why writes wait', (status) =>
    status.notices.some(({ code }) => code === 'commits_held'),
  );
  const notice = notices.find(({ code }) => code === 'commits_held');
  expect(notice?.sentence).toContain('set synchronous_standby_names to "reports"');
  expect(await paste(main, notice?.command ?? 'false')).toMatchObject({ exitCode: 0 });
  await written;
  await waitForStatus(panel, 'the notice to go', (status) =>
    status.notices.every(({ code }) => code !== 'commits_held'),
  );
});

test('safety.md#fail-safe: a main that was told by hand to follow another server forgets that, and says so', async () => {
  const { main } = await waitUntilSettled(pair);
  const emptied = ({ events }: Awaited<ReturnType<typeof readStatus>>) =>
    events.filter(({ message }) => message.includes('primary_conninfo'));
  expect(emptied(await readStatus(panelOf(pair, main)))).toEqual([]);
  await main.postgres.query(`ALTER SYSTEM SET primary_conninfo = 'host=10.9.9.9 password=hidden'`);
  await main.postgres.query('SELECT pg_reload_conf()');
  const status = await waitForStatus(panelOf(pair, main), 'the event', (now) => emptied(now).length > 0);
  expect(emptied(status)).toMatchObject([
    { severity: 'warning', message: expect.not.stringContaining('hidden') as string },
  ]);
  expect(await main.postgres.query('SHOW primary_conninfo')).toEqual([{ primary_conninfo: '' }]);
});

test(
  'the slot of a backup tool that a switchover leaves behind is named on both pages, and can be dropped',
  { tags: 'long' },
  async () => {
    const { main: old, secondary: next } = await waitUntilSettled(pair);
    await old.postgres.query("SELECT pg_create_physical_replication_slot('barman', true)");
    const name = (await readStatus(panelOf(pair, next))).server.display_name ?? '';
    expect(await cli(old, 'promote', '--yes', '--confirm', name)).toMatchObject({ exitCode: 0 });
    expect((await waitUntilSettled(pair)).main.name).toBe(next.name);
    const commands: unknown[] = [];
    for (const server of [old, next]) {
      const { notices } = await waitForStatus(panelOf(pair, server), 'the slot to be named', (status) =>
        status.notices.some(({ sentence }) => /slot barman .* keeps \d.* does not move with main/.test(sentence)),
      );
      commands.push(...notices.filter(({ code }) => code === 'foreign_slot').map(({ command }) => command));
    }
    expect(commands).toEqual([commands[0], commands[0]]);
    expect((await cli(old, 'doctor')).stdout).toMatch(/^WARNING slots +Nobody reads "barman"/m);
    expect(await paste(old, String(commands[0]))).toMatchObject({ exitCode: 0 });
    await waitForStatus(panelOf(pair, next), 'the notice to go', (status) =>
      status.notices.every(({ code }) => code !== 'foreign_slot'),
    );
  },
);

test(
  'a secondary that was started with PGPASSWORD says so on both pages, and the offered restart fixes it',
  { tags: 'long' },
  async () => {
    const { main, secondary } = await waitUntilSettled(pair);
    const { restart_postgres: restart } = (await readStatus(panelOf(pair, secondary))).server.commands;
    const ofRoot = { PGPASSWORD: 'password-of-root' };
    const byHand = restart.replace('env -i ', 'env ');
    expect(await paste(secondary, byHand, ofRoot)).toMatchObject({ exitCode: 0 });
    for (const server of [secondary, main]) {
      const status = await waitForStatus(panelOf(pair, server), 'the error of the receiver', ({ notices }) =>
        notices.some(({ sentence }) => /the variable PGPASSWORD.*password authentication failed/.test(sentence)),
      );
      expect(JSON.stringify(status)).not.toContain(ofRoot.PGPASSWORD);
    }
    expect(await paste(secondary, restart, ofRoot)).toMatchObject({ exitCode: 0 });
    await waitUntilSettled(pair);
    await waitForStatus(panelOf(pair, main), 'the notice to go', ({ notices }) =>
      notices.every(({ code }) => code !== 'receiver_error'),
    );
  },
);
