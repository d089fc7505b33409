import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { showPassword } from './show-password.ts';

let stateDir: string;
let written: string;

beforeEach(async () => {
  written = '';
  stateDir = await mkdtemp(join(tmpdir(), 'show-password-'));
});
afterEach(() => rm(stateDir, { recursive: true }));

const outputOf = (isTTY?: true) => ({ ...(isTTY && { isTTY }), write: (text: string) => (written += text) });

test('a service writes the password into a file that only its account reads, and not into its log', async () => {
  await showPassword({ output: outputOf(), stateDir }, 'admin', 'made-up');
  const path = join(stateDir, 'first-password');
  expect([await readFile(path, 'utf8'), (await stat(path)).mode & 0o777]).toEqual(['made-up\n', 0o600]);
  expect(written).toContain(path);
  expect(written).not.toContain('made-up');
});

test('on a terminal the password is shown, and no file has it', async () => {
  await showPassword({ output: outputOf(true), stateDir }, 'admin', 'made-up');
  expect(written).toContain('password made-up ');
  expect(await readdir(stateDir)).toEqual([]);
});
