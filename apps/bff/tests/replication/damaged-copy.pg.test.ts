/** A secondary with damaged files, and its new clone (docs/safety.md#damage, docs/safety.md#clone-again). */
import { readdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import type { SetupSecondaryReply } from '@proxpanel/contracts/cluster/membership';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { setChecksums } from '@proxpanel/testbed/data-checksums';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { deleteFile, emptyWalFiles, overwritePage } from '../support/damage.ts';
import {
  addSubscriber,
  expectRefusal,
  readNodeFile,
  readStatus,
  subscribersOf,
  waitForIdleMain,
  waitForStatus,
} from '../support/panel-status.ts';
import { askToPromote, eventTypesOf, promote } from '../support/promotions.ts';
import { runScript, startSlowClone } from '../support/scripts.ts';
import { waitUntilProtected } from '../support/protection.ts';

const CLONE = '/api/cluster/clone-again';
const AUTOMATIC = { AUTO_FAILOVER: 'true' };
const LIMIT_MS = 240_000;

const codesOf = ({ verdict }: ClusterStatus): string[] => [verdict, ...verdict.also].map(({ code }) => code);
const nameOfOther = (pair: Pair): string => readNodeFile(pair.other).membership?.display_name ?? '';

function bothShow({ onePanel, otherPanel }: Pair, code: string): Promise<ClusterStatus[]> {
  return Promise.all(
    [onePanel, otherPanel].map((panel) =>
      waitForStatus(panel, code, (status) => codesOf(status).includes(code), 60_000),
    ),
  );
}

async function damageOther(pair: Pair): Promise<ClusterStatus[]> {
  await addSubscriber(pair.onePanel, 'first');
  await overwritePage(pair.one, pair.other, 'subscribers');
  await waitUntilSettled(pair);
  await pair.otherPanel.get('/api/subscribers');
  return bothShow(pair, 'data_damaged');
}

test(
  'a damaged page ends "Protected" on both servers, until a new clone',
  async () => {
    await using pair = await makePair({ control: true, environment: AUTOMATIC });
    const { one, other, onePanel, otherPanel } = pair;
    const confirm = nameOfOther(pair);
    for (const status of await damageOther(pair)) {
      expect(codesOf(status)).not.toContain('protected');
      expect(status.answers[0]).toMatchObject({ question: 'data_lost', code: 'damaged' });
      expect(status.promote.warnings).toMatchObject([{ code: 'data_damaged' }]);
      expect(status.nodes[1]?.damage?.message).toContain('invalid page in block 0');
    }
    expectRefusal(await askToPromote(otherPanel, { mode: 'switchover' }), 'CONFIRMATION_NEEDED');
    const { damage } = readNodeFile(other);
    await other.bff.stop();
    await other.bff.start();
    await other.bff.waitUntilReady();
    expect((await readStatus(otherPanel)).nodes[1]?.damage).toEqual(damage);

    expect(await cli(other, 'dismiss-damage')).toMatchObject({ exitCode: 0 });
    expect(readNodeFile(other).damage).not.toEqual(damage);
    await otherPanel.get('/api/subscribers');
    await bothShow(pair, 'data_damaged');

    await waitUntilSettled(pair);
    await promote(otherPanel, { mode: 'switchover', confirm });
    await waitUntilSettled(pair);
    for (const { verdict } of await bothShow(pair, 'data_damaged')) expect(verdict.level).toBe('act_now');
    const healthy = readNodeFile(one).membership?.display_name;
    expectRefusal(await onePanel.post(CLONE, { confirm: healthy }), 'BLOCKED', /would copy the damage/);
    // Leaving a damaged main needs no confirmation.
    await promote(onePanel, { mode: 'switchover', confirm: undefined });
    await waitUntilSettled(pair);

    expectRefusal(await otherPanel.post(CLONE, { confirm: healthy }), 'CONFIRMATION_NEEDED');
    expect(await cli(other, 'clone-again', '--confirm', confirm, '--run')).toMatchObject({ exitCode: 0 });
    expect(await subscribersOf(other)).toEqual(['first']);
    await waitUntilProtected([pair.onePanel, pair.otherPanel], { despiteWarnings: true, deadlineMs: 60_000 });
    expect((await readdir(dirname(other.postgres.dataDirectory))).join()).toContain('.before-rejoin-');
    expect(await eventTypesOf(one)).toEqual(
      expect.arrayContaining(['damage_found', 'damage_dismissed', 'clone_requested']),
    );
  },
  LIMIT_MS,
);

test(
  'a missing file ends "Protected" on both servers, and a main without it can switch over',
  async () => {
    await using pair = await makePair({ environment: AUTOMATIC });
    const { one, other, onePanel, otherPanel } = pair;
    await addSubscriber(onePanel, 'first');
    await deleteFile(one, other, 'subscribers');
    for (const status of await bothShow(pair, 'data_damaged')) {
      expect(codesOf(status)).not.toContain('protected');
      expect(status.nodes[1]?.damage?.message).toContain('No such file');
    }
    await waitUntilSettled(pair);
    expectRefusal(await askToPromote(otherPanel, { mode: 'switchover' }), 'CONFIRMATION_NEEDED');
    await promote(otherPanel, { mode: 'switchover', confirm: nameOfOther(pair) });
    await waitUntilSettled(pair);
    expect(await promote(onePanel, { mode: 'switchover', confirm: undefined })).toMatchObject({ state: 'completed' });
    expect(await subscribersOf(one)).toEqual(['first']);
  },
  LIMIT_MS,
);

test(
  'a sync secondary with empty WAL files is damaged, and is cloned while stopped after "Allow async"',
  async () => {
    await using pair = await makePair({ control: true, environment: AUTOMATIC });
    const { one, other, onePanel } = pair;
    await onePanel.expectOk(onePanel.patch('/api/cluster/settings', { durability: 'sync' }));
    await waitForStatus(onePanel, 'sync', ({ verdict }) => verdict.code === 'protected_sync');
    await waitFor(() => readNodeFile(other).membership?.settings.durability === 'sync', { describe: 'the setting' });
    await addSubscriber(onePanel, 'first');
    await other.bff.stop();
    await other.postgres.kill();
    await emptyWalFiles(other);
    await other.bff.start();
    await other.bff.waitUntilReady();
    const [seen] = await bothShow(pair, 'data_damaged');
    expect(seen?.nodes[1]?.damage?.message).toMatch(/^pg_wal.* has only/);
    expect((await cli(other, 'rejoin')).stderr).toContain('clone-again');
    await other.postgres.stop();
    const clone = ['clone-again', '--confirm', nameOfOther(pair), '--run'];
    expect((await cli(other, ...clone)).stderr).toContain('Allow async first');
    await onePanel.expectOk(
      onePanel.post('/api/cluster/allow-async', { confirm: readNodeFile(one).membership?.display_name }),
    );
    for (const { verdict } of await bothShow(pair, 'copy_not_starting'))
      expect(JSON.stringify(verdict)).not.toContain('firewall');
    expect((await cli(other, ...clone)).stderr).toContain('add --no-list');
    await addSubscriber(onePanel, 'second');
    expect(await cli(other, ...clone, '--no-list')).toMatchObject({ exitCode: 0 });
    expect(await subscribersOf(other)).toEqual(['first', 'second']);
    await waitFor(() => readNodeFile(one).membership?.durability?.state === 'sync', { describe: 'sync again' });
  },
  LIMIT_MS,
);

test(
  'if main dies during the clone, the damaged copy is put back and takes over',
  async () => {
    await using pair = await makePair({ environment: AUTOMATIC });
    const { one, other, otherPanel } = pair;
    await one.postgres.query('CREATE TABLE kept AS SELECT 1 AS id');
    await damageOther(pair);
    const ask = (): Promise<SetupSecondaryReply> =>
      otherPanel.expectOk(otherPanel.post<SetupSecondaryReply>(CLONE, { confirm: nameOfOther(pair) }));
    const late = await ask();
    await one.bff.stop();
    const refused = await runScript(other, late.script_path);
    expect(refused.output).toContain('may have the only copy');
    await one.bff.start();
    await one.bff.waitUntilReady();
    await waitUntilSettled(pair);
    expect(codesOf(await readStatus(otherPanel))).toContain('clone_failed');

    await startSlowClone(one, other, (await ask()).script_path);
    await one.kill();
    await waitForIdleMain(otherPanel);
    expect(await other.postgres.query('SELECT id FROM kept')).toEqual([{ id: 1 }]);
    expect(codesOf(await readStatus(otherPanel))).toContain('data_damaged');
  },
  LIMIT_MS,
);

test(
  "another program's checksum failure is reported once, and stays dismissed",
  async () => {
    await using pair = await makePair({ environment: AUTOMATIC });
    const { one, other, otherPanel } = pair;
    await setChecksums(other.postgres, true);
    await one.postgres.query('CREATE TABLE reports AS SELECT 1 AS id');
    await overwritePage(one, other, 'reports');
    await expect(other.postgres.query('TABLE reports')).rejects.toThrow('invalid page');
    await bothShow(pair, 'data_damaged');
    await otherPanel.expectOk(otherPanel.delete('/api/cluster/damage'));
    await other.bff.stop();
    await other.bff.start();
    await other.bff.waitUntilReady();
    await waitUntilProtected([pair.onePanel, pair.otherPanel], { despiteWarnings: true, deadlineMs: 60_000 });
    await expect(other.postgres.query('TABLE reports')).rejects.toThrow('invalid page');
    const [seen] = await bothShow(pair, 'data_damaged');
    expect(seen?.nodes[1]?.damage?.message).toBe('checksum_failures = 2');
  },
  LIMIT_MS,
);
