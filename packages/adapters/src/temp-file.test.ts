import { Cipheriv, randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { Readable } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MAX_TEMP_BYTES, TempFile } from './temp-file.ts';

const fileOf = (...parts: (string | Buffer)[]) =>
  TempFile.from(Readable.from(parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part))));
const openFiles = () =>
  readdirSync('/proc/self/fd')
    .map((fd) => `/proc/self/fd/${fd}`)
    .filter((path) => existsSync(path) && /\/proxpanel-[\da-f]{32} \(deleted\)$/.test(readlinkSync(path)));

test('every part reads as it was written, and the disk has neither a name nor the text', async () => {
  const parts = ['anna,Cedar2026\n', 'omar,Olive2026\n'.repeat(400), 'end'];
  const text = parts.join('');
  const file = await fileOf(...parts);
  for (const offset of [0, 1, 15, 16, 4_090, text.length - 2, text.length])
    expect(Buffer.from(await file.read(offset, 40)).toString()).toBe(text.slice(offset, offset + 40));
  const stored = readFileSync(openFiles()[0] ?? '', 'latin1');
  expect(stored).toHaveLength(text.length);
  expect(stored).not.toContain('Olive2026');
  await file.close();
  expect(openFiles()).toEqual([]);
});

test('a long part is decrypted in pieces', async () => {
  const bytes = randomBytes(2_500_000);
  const file = await fileOf(bytes);
  const update = vi.spyOn(Cipheriv.prototype, 'update');
  onTestFinished(() => update.mockRestore());
  expect(bytes.subarray(7).equals(await file.read(7, bytes.length))).toBe(true);
  expect(Math.max(...update.mock.calls.map(([piece]) => Buffer.byteLength(piece)))).toBe(1_000_000);
  await file.close();
});

test('all files share one limit, and a refused one is closed', async () => {
  const first = await fileOf('ab');
  await expect(fileOf('c', Buffer.alloc(MAX_TEMP_BYTES - 2))).rejects.toMatchObject({ code: 'BUSY' });
  await first.close();
  expect(openFiles()).toEqual([]);
});

test('a directory that cannot be written is named', async () => {
  vi.stubEnv('TMPDIR', '/nonexistent');
  onTestFinished(() => void vi.unstubAllEnvs());
  await expect(fileOf('a')).rejects.toThrow('No temporary file can be written in /nonexistent');
});
