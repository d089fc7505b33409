import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { canRedirect, readGivenFile } from './read-given-files.ts';

const panel = { uid: 64_123, gid: 64_123 };

function aDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'given-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const name of ['live', 'archive']) mkdirSync(join(directory, name), 0o755);
  writeFileSync(join(directory, 'archive/key1.pem'), 'key');
  symlinkSync('../archive/key1.pem', join(directory, 'live/key.pem'));
  return directory;
}

test("safety.md#root: a path is the panel's if it may write to a directory on the way, also behind a link", async () => {
  const directory = aDirectory();
  const path = join(directory, 'live/key.pem');
  expect(await canRedirect(panel, path)).toBe(false);
  expect(await canRedirect(statSync(directory), path)).toBe(true);
  chmodSync(join(directory, 'archive'), 0o777);
  expect(await canRedirect(panel, path)).toBe(true);
  chmodSync(join(directory, 'archive'), 0o1777);
  expect(await canRedirect(panel, path)).toBe(false);
  expect(await canRedirect(panel, join(directory, 'archive/missing.pem'))).toBe(true);
});

test('a missing file, a directory and a loop of links are each named', async () => {
  const directory = aDirectory();
  symlinkSync('loop', join(directory, 'loop'));
  const read = (name: string) => readGivenFile(join(directory, name), panel);
  expect((await read('live/key.pem')).bytes.toString()).toBe('key');
  await expect(read('missing.pem')).rejects.toThrow('missing.pem does not exist');
  await expect(read('live')).rejects.toThrow('live is not a file');
  await expect(read('loop')).rejects.toThrow('loop cannot be read: ELOOP');
});
