import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { packArchive, unpackArchive } from './archive.ts';

const run = promisify(execFile);
const files = new Map<string, Uint8Array>([
  ['panel.env', Buffer.from('A=1\n')],
  ['empty', Buffer.alloc(0)],
  ['uploads/logo.png', Buffer.alloc(1_500, 7)],
]);

test('tar reads our archive, and we read an archive of tar', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'archive-'));
  try {
    await writeFile(join(directory, 'ours.tar.gz'), await packArchive(files, 1_700_000_000_000));
    await run('tar', ['-xzf', 'ours.tar.gz'], { cwd: directory });
    expect(await readFile(join(directory, 'uploads/logo.png'))).toEqual(Buffer.alloc(1_500, 7));
    await run('tar', ['-czf', 'tars.tar.gz', './panel.env', 'empty', 'uploads'], { cwd: directory });
    const read = await unpackArchive(await readFile(join(directory, 'tars.tar.gz')));
    expect(new Map([...read].map(([name, bytes]) => [name, Buffer.from(bytes)]))).toEqual(files);
  } finally {
    await rm(directory, { recursive: true });
  }
});

test('a damaged archive is refused', async () => {
  const whole = await packArchive(files, 0);
  await expect(unpackArchive(whole.subarray(0, 60))).rejects.toThrow();
  await expect(unpackArchive(gzipSync(gunzipSync(whole).subarray(0, 700)))).rejects.toThrow();
  await expect(unpackArchive(Buffer.from('no archive'))).rejects.toThrow();
});
