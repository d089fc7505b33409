import { chownSync } from 'node:fs';
import { mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { readEnvironment } from '@proxpanel/adapters/environment/environment';
import { openNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { takeStateLock } from '@proxpanel/adapters/host/state/state-lock';
import { withPanelLogin } from '@proxpanel/cluster/ports/shared-node-file';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';
import { withDatabase } from './with-database.ts';

/** The account that runs the panel. Root can give the directory to any account; others only to themselves. */
const panelUid = process.getuid?.() === 0 ? 4_242 : (process.getuid?.() ?? 0);
let stateDir: string;

beforeEach(async () => {
  stateDir = await mkdtemp(join(tmpdir(), 'with-database-'));
});

afterEach(async () => {
  vi.restoreAllMocks();
  await rm(stateDir, { recursive: true });
});

/** No PostgreSQL runs, so the command ends at its first query. */
function runCommand() {
  const environment = readEnvironment({
    DATABASE_URL: 'postgres://panel@127.0.0.1:1/panel',
    REDIS_URL: 'redis://127.0.0.1:1',
    STATE_DIR: stateDir,
  });
  return withDatabase({ environment, program: 'a test', readOnlySentence: '' }, () => Promise.resolve());
}

test('root becomes the account of the panel before it writes in STATE_DIR', async () => {
  await writeFile(join(stateDir, 'node.json'), '{}');
  chownSync(stateDir, panelUid, process.getgid?.() ?? 0);
  vi.spyOn(process, 'getuid').mockReturnValue(0);
  vi.spyOn(process, 'setgroups').mockReturnValue();
  vi.spyOn(process, 'setgid').mockReturnValue();
  vi.spyOn(process, 'setuid').mockImplementation((uid) => {
    throw new Error(`now account ${String(uid)}`);
  });
  await expect(runCommand()).rejects.toThrow(`now account ${String(panelUid)}`);
  expect(await readdir(stateDir)).toEqual(['node.json']);
});

test('never writes node.json beside a running panel, whose newer change it would undo', async () => {
  const lock = await takeStateLock(stateDir, 'the panel');
  onTestFinished(() => (lock.taken ? lock.release() : undefined));
  const nodeFile = await openNodeFile({ stateDir, log: recordingLog() });
  await nodeFile.update((file) => withPanelLogin(file, { user: 'proxpanel_panel', password: 'a'.repeat(64) }));
  const { ino, ctimeMs } = await stat(join(stateDir, 'node.json'));
  await expect(runCommand()).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(await stat(join(stateDir, 'node.json'))).toMatchObject({ ino, ctimeMs });
});
