import { link, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createReserve } from './reserve.ts';
import { recordingLog, temporaryDirectory } from '@proxpanel/cluster/testing/node-file';

test('a second name of the file in use, left by a write that was cut off, is never written over', async () => {
  await using directory = await temporaryDirectory();
  const path = join(directory.path, 'file');
  const options = { directory: directory.path, name: 'reserve', fileBytes: 4_096, files: 1, log: recordingLog() };
  await writeFile(path, 'x'.repeat(4_096));
  await link(path, join(directory.path, 'reserve-1'));
  await createReserve(options).refill();
  expect((await stat(path)).nlink).toBe(1);
  expect(await readFile(path, 'utf8')).toBe('x'.repeat(4_096));
  expect(await readFile(join(directory.path, 'reserve-1'), 'utf8')).toBe('\n'.repeat(4_096));
});
