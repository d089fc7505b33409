/** Opens the files that each release has written, and the same files with a higher format (docs/updating.md#stored-formats). */
import { cpSync, existsSync, globSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { z, type ZodType } from 'zod';
import { rangeReply } from '@proxpanel/adapters/etcd/etcd-replies';
import { readKeys } from '@proxpanel/adapters/etcd/keys';
import { readBackup } from '@proxpanel/cli/backup/read-backup';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { lostRowListSchema } from '@proxpanel/contracts/cluster/lost-rows';
import { operationSchema } from '@proxpanel/contracts/cluster/operations';
import { signInSchema } from '@proxpanel/contracts/accounts/sessions';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { openAccountFile } from '@proxpanel/adapters/host/state/account-file';
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { openLostRowFiles } from '@proxpanel/adapters/host/state/lost-row-files';
import { openNodeFile, readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { openOperationFiles } from '@proxpanel/adapters/host/state/operation-files';
import { openRevocationFile } from '@proxpanel/adapters/host/state/revocation-file';
import { createUploadFiles } from '@proxpanel/adapters/host/upload-files';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { migrations } from '@proxpanel/adapters/postgres/migrations/migrations';
import { createHookPort } from '@proxpanel/adapters/host/hooks/hook-port';
import { readBackupSchedule } from '@proxpanel/adapters/host/backup-schedule';
import { httpsFiles } from '@proxpanel/adapters/host/https/https-files';
import { secretsSchema } from '@proxpanel/adapters/notifications/channel-secrets';
import { HEARTBEAT_ID } from '@proxpanel/adapters/notifications/channel-store';
import { readRadiusRecord } from '@proxpanel/adapters/radius/setup/installation';
import { targetRowSchema } from '@proxpanel/cluster/ports/notifier-ports';
import { storedTokenSchema } from '@proxpanel/contracts/accounts/api-tokens';
import { ledgerSchema } from '@proxpanel/contracts/cluster/notification-ledger';
import { channelSchema } from '@proxpanel/contracts/cluster/notifications';
import { root } from '@proxpanel/testbed/paths';
import { CHANNEL_SECRETS, SUBSCRIBER_PASSWORD } from './boundary-values.ts';
import { runBackupScript } from './nightly-backup.ts';
import { readRecorded, recordedPath, releases, releasesWith } from './releases.ts';
import { readDocument } from '../support/documents.ts';

type Json = Record<string, unknown>;

/** Copies a recorded directory, because opening it may write. `read` and `change` take a pattern that fits one file. */
function copyOf(release: string, directory = 'secondary') {
  const stateDir = mkdtempSync(join(tmpdir(), 'proxpanel-formats-'));
  onTestFinished(() => rmSync(stateDir, { recursive: true }));
  cpSync(recordedPath(release, directory), stateDir, { recursive: true });
  const pathOf = (pattern: string): string => join(stateDir, globSync(pattern, { cwd: stateDir })[0] ?? pattern);
  const read = (pattern: string) => JSON.parse(readFileSync(pathOf(pattern), 'utf8')) as Json;
  const change = (pattern: string, fields: Json): Json => {
    writeFileSync(pathOf(pattern), JSON.stringify({ ...read(pattern), ...fields }));
    return read(pattern);
  };
  return { stateDir, pathOf, read, change, log: { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() } };
}

type State = ReturnType<typeof copyOf>;

const LISTS = Object.entries<ZodType>({
  'sign-ins': signInSchema,
  'api-tokens': storedTokenSchema,
  outbox: ledgerSchema,
  'notification-targets': targetRowSchema,
  'time-zone': z.string(),
}).map(([name, entry]) => ({ name, open: (state: State) => openListFile({ ...state, name, entry }) }));

const openHooks = ({ stateDir, log }: State) => createHookPort({ stateDir, hooksDir: stateDir, hookTimeoutMs: 1 }, log);

describe.each(releases)('what %s has stored opens whole', (release) => {
  test.each(['main', 'secondary'])('node.json of its %s', async (server) => {
    const state = copyOf(release, server);
    // The two deliberate changes: no shared key for sessions, and 1 for the smallest lag limit.
    const text = readRecorded(release, `${server}/node.json`).replace(/(?<="max_failover_lag_bytes": )0/, '1');
    const { session_signing_key: _key, old_session_signing_keys: _keys, ...stored } = JSON.parse(text) as Json;
    await openNodeFile(state);
    expect(state.read('node.json')).toMatchObject({ member_keys: { public_key: expect.any(String) }, ...stored });
  });

  test.each(['main', 'secondary'])('the operation of its %s', async (server) => {
    const state = copyOf(release, server);
    const { format: _format, ...stored } = state.read('operations/*.json');
    expect(await (await openOperationFiles(state)).list()).toMatchObject([stored]);
  });

  test('revocations', async () => {
    const state = copyOf(release);
    const stored = state.read('revocations.json');
    const file = await openRevocationFile(state);
    await file.save(file.found);
    expect([file.found.length, state.read('revocations.json')]).toEqual([1, stored]);
  });

  test('the list of uploads', async () => {
    const { stateDir, read } = copyOf(release, '.');
    expect(await createUploadFiles(stateDir).list()).toEqual(read('uploads.json')['uploads']);
  });

  test('sealed passwords', () => {
    const { key, values } = JSON.parse(readRecorded(release, 'sealed.json')) as { key: string; values: string[] };
    const opened = values.map((value) => createColumnSeal(key).open(Buffer.from(value, 'base64')));
    expect(new Set(opened)).toEqual(new Set([SUBSCRIBER_PASSWORD]));
  });

  test("the arbiter's keys", async () => {
    const { membership } = await readNodeFile(recordedPath(release, 'main'));
    const { kvs } = rangeReply.parse(JSON.parse(readRecorded(release, 'etcd.json')));
    const end = JSON.parse(kvs.find(({ key }) => key.endsWith('/lsn'))?.value ?? 'null') as Json | null;
    expect(readKeys(membership?.cluster_id ?? '', kvs)).toMatchObject({
      main: { nodeId: 2, term: membership?.term },
      term: membership?.term,
      memberNodeIds: [1, 2],
      durability: { record: { state: expect.stringContaining('sync') } },
      end: end && { nodeId: end['node_id'], timeline: end['timeline'] },
    });
  });

  test.each(['services', 'nas', 'resellers', 'bandwidth-rules'])('a row of %s can be saved as it is', (name) => {
    const { replies } = JSON.parse(readRecorded(release, 'replies.json')) as {
      replies: Record<string, Record<string, Json[]>>;
    };
    const [row = {}] = Object.values(replies[`/api/${name}`] ?? {}).flat();
    const change = Object.values<Endpoint>(endpoints).find(
      ({ method, path }) => method === 'PATCH' && path === `/api/${name}/:id`,
    );
    // Its id and its times cannot be changed.
    expect(change?.body?.safeParse(row).error?.issues.map(({ code }) => code)).toEqual(['unrecognized_keys']);
  });
});

describe.each(LISTS)('$name.json', ({ name, open }) => {
  test.each(releasesWith(`secondary/${name}.json`))('of %s opens whole', async (release) => {
    const state = copyOf(release);
    const { found } = await open(state);
    expect(found).not.toEqual([]);
    expect(found).toEqual(state.read(`${name}.json`)[name]);
  });
});

test.each(releasesWith('secondary/notification-targets.json'))('the channels of %s keep their secrets', (release) => {
  const { key } = JSON.parse(readRecorded(release, 'sealed.json')) as { key: string };
  const rows = targetRowSchema.array().parse(copyOf(release).read('notification-targets.json')['notification-targets']);
  const channels = rows.filter(({ id }) => id !== HEARTBEAT_ID).map(({ settings }) => settings);
  expect(channelSchema.array().parse(channels)).toEqual(channels);
  const opened = rows.map((row) => createColumnSeal(key).open(Buffer.from(row.secrets_sealed, 'base64')));
  const secrets = opened.flatMap((text) => Object.values(secretsSchema.parse(JSON.parse(text))));
  expect(secrets).toEqual(expect.arrayContaining(Object.values(CHANNEL_SECRETS).flatMap(Object.values)));
});

test.each(releasesWith('secondary/accounts.json'))(
  'staff stay out of the list of accounts that %s reads',
  async (release) => {
    const state = copyOf(release);
    const stored = state.read('accounts.json') as object;
    const file = await openAccountFile(state);
    const all = [...file.found, { username: 'clerk', role: 'staff', createdAtMs: 1, sessionsFromMs: 2 } as const];
    await file.save(all);
    expect(state.read('accounts.json')).toMatchObject(stored);
    expect((await openAccountFile(state)).found).toEqual(all);
  },
);

test.each(releasesWith('secondary/accounts.json'))('accounts.json of %s opens whole', async (release) => {
  const state = copyOf(release);
  const stored = state.read('accounts.json');
  const file = await openAccountFile(state);
  rmSync(state.pathOf('accounts.json'));
  await file.save(file.found);
  expect(file.found).not.toEqual([]);
  expect(state.read('accounts.json')).toEqual(stored);
});

test.each(releasesWith('secondary/hooks.json'))('hooks.json of %s opens whole', async (release) => {
  const state = copyOf(release);
  expect(await openHooks(state).load()).toEqual(state.read('hooks.json'));
});

test.each(releasesWith('secondary/radius.json'))('radius.json of %s opens whole', async (release) => {
  const state = copyOf(release);
  expect(await readRadiusRecord(state.stateDir)).toEqual(state.read('radius.json'));
});

test.each(releasesWith('secondary/lost-rows'))('a list of lost rows of %s opens whole', async (release) => {
  const state = copyOf(release);
  const { format: _format, ...head } = state.read('lost-rows/*.json');
  const files = await openLostRowFiles(state);
  expect(files.list()).toMatchObject([head]);
  expect(await Readable.from(files.rows(String(head['id']))).toArray()).toMatchObject([
    [state.read('lost-rows/*.rows')],
  ]);
});

test.each(releasesWith('backup.tar.gz'))('a backup of %s opens whole', async (release) => {
  const { files, nodeFile, variables } = await readBackup(recordedPath(release, 'backup.tar.gz'));
  expect(nodeFile.server_id).toBe(copyOf(release).read('node.json')['server_id']);
  expect(variables).toContain('PANEL_ENCRYPTION_KEY');
  expect([...files.keys()].filter((name) => name.startsWith('uploads/'))).toHaveLength(2);
});

test.each(releasesWith('nightly.tar.gz'))('a nightly backup of %s opens whole', async (release) => {
  const { stateDir, read } = copyOf(release, '.');
  const script = 'gunzip nightly.tar.gz; VERSION=99; check_archive nightly.tar; member nightly.tar panel.tar.gz >panel';
  expect(await runBackupScript(root, script, stateDir)).toMatchObject({ exitCode: 0, stderr: '' });
  const { nodeFile } = await readBackup(join(stateDir, 'panel'));
  expect(nodeFile.server_id).toBe(read('secondary/node.json')['server_id']);
});

test.each(releasesWith('secondary/https.json'))('the https files of %s open whole', async (release) => {
  const { stateDir, read } = copyOf(release);
  const { setting, state } = httpsFiles(stateDir);
  expect({ format: 1, ...(await setting.read()) }).toEqual(read('https.json'));
  expect({ format: 1, ...(await state.read()) }).toEqual(read('https-state.json'));
});

test.each(releasesWith('secondary/backup-schedule'))('the backup schedule of %s is read', async (release) => {
  expect(await readBackupSchedule(copyOf(release).stateDir, Date.now(), [])).toBe('own');
});

test.each(releasesWith('encrypted'))('an encrypted backup of %s opens whole', async (release) => {
  const { stateDir } = copyOf(release, 'encrypted');
  const script = 'VERSION=99; read_keys test-key.txt; check_archive backup.tar; member backup.tar panel.tar.gz >panel';
  expect(await runBackupScript(root, script, stateDir)).toMatchObject({ exitCode: 0, stderr: '' });
  const { nodeFile } = await readBackup(join(stateDir, 'panel'));
  expect(nodeFile.server_id).toBe(copyOf(release).read('node.json')['server_id']);
});

test.each(releasesWith('encrypted'))('the markers of backup directories of %s are read', async (release) => {
  const recipient = /age1\w+/.exec(readRecorded(release, 'encrypted/test-key.txt'))?.[0];
  const script = 'for MARKER in clear-marker marker; do read_marker .; say "$MARKED_KEEP,$MARKED_RECIPIENT"; done';
  const { stdout } = await runBackupScript(root, script, recordedPath(release, 'encrypted'));
  expect(stdout).toBe(`30,\n30,${String(recipient)}`);
});

describe('a newer format is refused, and stays as it is', () => {
  const newest = releases.at(-1) ?? '';
  const REFUSAL = /A newer panel wrote .*format 99.*Keep it/;

  test.each<[string, (state: State) => Promise<unknown>]>([
    ['node.json', openNodeFile],
    ['accounts.json', openAccountFile],
    ['revocations.json', openRevocationFile],
    ['radius.json', ({ stateDir }) => readRadiusRecord(stateDir)],
    ['https.json', ({ stateDir }) => httpsFiles(stateDir).setting.read()],
    ['https-state.json', ({ stateDir }) => httpsFiles(stateDir).state.read()],
    ...LISTS.map(({ name, open }): [string, typeof open] => [`${name}.json`, open]),
  ])('%s', async (name, open) => {
    const state = copyOf(newest);
    const newer = state.change(name, { format: 99 });
    await expect(open(state)).rejects.toThrow(REFUSAL);
    expect(state.read(name)).toEqual(newer);
  });

  test('node.json with a value that only a newer panel knows', async () => {
    const state = copyOf(newest);
    state.change('node.json', { journal: [{ type: 'not_invented_yet' }] });
    await expect(openNodeFile(state)).rejects.toThrow(/Keep it.*newer version/);
  });

  test('an operation', async () => {
    const state = copyOf(newest);
    const newer = state.change('operations/*.json', { format: 99 });
    const files = await openOperationFiles(state);
    expect(await files.list()).toEqual([]);
    expect(JSON.stringify(state.log.warn.mock.calls)).toMatch(REFUSAL);
    await expect(files.save(operationSchema.parse(newer))).rejects.toThrow(REFUSAL);
    expect(state.read('operations/*.json')).toEqual(newer);
  });

  test('a list of lost rows, also when unfinished lists are removed', async () => {
    const state = copyOf(newest);
    const newer = state.change('lost-rows/*.json', { format: 99, tables: 'in another form' });
    const list = lostRowListSchema.parse({ ...newer, tables: [] });
    const row = state.read('lost-rows/*.rows');
    utimesSync(state.pathOf('lost-rows/*.rows'), 0, 0);
    const files = await openLostRowFiles(state);
    await files.begin(crypto.randomUUID());
    expect(existsSync(state.pathOf(`lost-rows/${list.id}.rows`))).toBe(true);
    expect(JSON.stringify(state.log.warn.mock.calls)).toMatch(REFUSAL);
    await expect(files.begin(list.id)).rejects.toThrow(REFUSAL);
    await expect(files.finish(list)).rejects.toThrow(REFUSAL);
    expect([state.read('lost-rows/*.json'), state.read(`lost-rows/${list.id}.rows`)]).toEqual([newer, row]);
  });

  test("the list of uploads, also when main's list arrives", async () => {
    const state = copyOf(newest, '.');
    const newer = state.change('uploads.json', { version: 99 });
    const files = createUploadFiles(state.stateDir);
    await expect(files.list()).rejects.toThrow(REFUSAL);
    await expect(files.adopt([], () => true)).rejects.toThrow(REFUSAL);
    expect(state.read('uploads.json')).toEqual(newer);
  });

  test('a nightly backup', async () => {
    const script = 'echo format_version=99 >manifest.txt; tar -cf newer.tar manifest.txt; check_archive newer.tar';
    const refusal = { exitCode: 1, stderr: expect.stringContaining('A newer panel wrote') };
    expect(await runBackupScript(root, script, copyOf(newest).stateDir)).toMatchObject(refusal);
  });

  test('the marker of a backup directory', async () => {
    const script = 'sed -i s/format_version=2/format_version=99/ marker/settings; MARKER=marker read_marker .';
    const refusal = { exitCode: 1, stderr: expect.stringContaining('A newer panel wrote') };
    expect(await runBackupScript(root, script, copyOf(newest, 'encrypted').stateDir)).toMatchObject(refusal);
  });

  test('a sealed password', () => {
    const seal = createColumnSeal('ab'.repeat(32));
    expect(() => seal.open(seal.seal('secret').fill(99, 0, 1))).toThrow(REFUSAL);
  });
});

test('docs/updating.md#stored-formats names the last migration', async () => {
  const page = await readDocument('updating.md#stored-formats');
  expect(page).toContain(Object.keys(migrations).at(-1));
});
