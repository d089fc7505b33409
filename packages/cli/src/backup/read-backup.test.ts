import { randomUUID } from 'node:crypto';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { firstFile } from '@proxpanel/cluster/ports/shared-node-file';
import { expect, test } from 'vitest';
import { packArchive } from '../archive.ts';
import { readBackup, type Backup } from './read-backup.ts';

const nodeFile = firstFile(randomUUID());

async function readWith(changes: Record<string, string>): Promise<Backup> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'backup-'));
  const path = join(directory.path, 'panel.tar.gz');
  const texts = Object.entries({ 'node.json': JSON.stringify(nodeFile), 'panel.env': 'PORT=80\n', ...changes });
  await writeFile(path, await packArchive(new Map(texts.map(([name, text]) => [name, Buffer.from(text)])), 0));
  return await readBackup(path);
}

test('a backup without a manifest is of version 1', async () => {
  expect(await readWith({})).toMatchObject({ manifest: { format_version: 1 }, nodeFile, variables: 'PORT=80\n' });
});

test('a newer backup is refused by its version, whatever else it contains', async () => {
  const newer = { 'backup.json': '{"format_version":2}' };
  for (const files of [newer, { ...newer, 'node.json': '' }, { 'node.json': '{"format":2}' }]) {
    await expect(readWith(files)).rejects.toThrow(/^A newer panel wrote .*format 2.*Keep it/);
  }
});

test.each(['', '{"format_version":"2"}'])('the damaged manifest %j does not count as absent', async (text) => {
  await expect(readWith({ 'backup.json': text })).rejects.toThrow('is damaged');
});
