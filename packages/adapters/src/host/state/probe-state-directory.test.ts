import { mkdir, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { probeStateDirectory } from './probe-state-directory.ts';

test('needs the directory of the operations too, and leaves no file', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'proxpanel-state-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await expect(probeStateDirectory(directory)).rejects.toThrow(/ENOENT.*operations/);
  await mkdir(join(directory, 'operations'));
  expect(await probeStateDirectory(directory)).toBe('writable');
  expect(await readdir(directory, { recursive: true })).toEqual(['operations']);
});
