import { chownSync } from 'node:fs';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readEnvironment } from '@proxpanel/adapters/environment/environment';
import { withDatabase } from './with-database.ts';

/** The account that runs the panel. Root can give the directory to any account; others only to themselves. */
const panelUid = process.getuid?.() === 0 ? 4_242 : (process.getuid?.() ?? 0);
let stateDir: string;

beforeEach(async () => {
  stateDir = await mkdtemp(join(tmpdir(), 'with-database-'));
  await writeFile(join(stateDir, 'node.json'), '{}');
  chownSync(stateDir, panelUid, process.getgid?.() ?? 0);
});

afterEach(async () => {
  vi.restoreAllMocks();
  await rm(stateDir, { recursive: true });
});

test('root becomes the account of the panel before it writes in STATE_DIR', async () => {
  const environment = readEnvironment({
    DATABASE_URL: 'postgres://panel@127.0.0.1:1/panel',
    REDIS_URL: 'redis://127.0.0.1:1',
    STATE_DIR: stateDir,
  });
  vi.spyOn(process, 'getuid').mockReturnValue(0);
  vi.spyOn(process, 'setgroups').mockReturnValue();
  vi.spyOn(process, 'setgid').mockReturnValue();
  vi.spyOn(process, 'setuid').mockImplementation((uid) => {
    throw new Error(`now account ${String(uid)}`);
  });
  const work = { environment, program: 'a test', readOnlySentence: '' };
  await expect(withDatabase(work, () => Promise.resolve())).rejects.toThrow(`now account ${String(panelUid)}`);
  expect(await readdir(stateDir)).toEqual(['node.json']);
});
