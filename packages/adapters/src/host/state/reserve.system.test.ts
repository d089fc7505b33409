import { readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { makePerishableDisk } from '@proxpanel/testbed/ha/perishable-disk';
import { openWorkspace } from '@proxpanel/testbed/workspace';
import { expect, test } from 'vitest';
import { openNodeFile } from './node-file-store.ts';
import { recordingLog } from '@proxpanel/cluster/testing/node-file';

test('safety.md#room: on a full disk node.json is written again and again, and what is freed by others changes nothing', async () => {
  await using workspace = await openWorkspace();
  const disk = await makePerishableDisk(workspace, 'state', 16);
  const stateDir = disk.directory;
  const log = recordingLog();
  const file = await openNodeFile({ stateDir, log });
  const reserve = join(stateDir, 'node.json.reserve-1');
  const { blocks, size } = await stat(reserve);
  expect(blocks * 512).toBeGreaterThanOrEqual(size);
  const filler = await disk.fillUp();
  for (let index = 0; index < 6; index += 1) {
    await file.update((current) => ({ ...current, address: `main-${String(index)}` }));
    // Whoever else writes takes at once what has become free.
    await disk.fillUp();
  }
  expect(file.lastWriteFailed?.()).toBe(false);
  expect((await openNodeFile({ stateDir, log })).get().address).toBe('main-5');
  await rm(filler);
  await file.update((current) => ({ ...current, address: 'small again' }));
  expect((await stat(join(stateDir, 'node.json'))).size).toBeLessThan(10_000);
  // Whole again, and without the secrets of the files that it was.
  expect(await readFile(reserve, 'utf8')).toBe('\n'.repeat(size));
});

test('safety.md#room: without a reserve a full disk is a failed write, until one succeeds', async () => {
  await using workspace = await openWorkspace();
  const disk = await makePerishableDisk(workspace, 'state', 16);
  const file = await openNodeFile({ stateDir: disk.directory, log: recordingLog() });
  for (const index of [1, 2]) await rm(join(disk.directory, `node.json.reserve-${String(index)}`));
  const filler = await disk.fillUp();
  await expect(file.update((current) => ({ ...current, address: 'x' }))).rejects.toMatchObject({ code: 'HOST_FAULT' });
  expect([file.lastWriteFailed?.(), file.get().address]).toEqual([true, null]);
  await rm(filler);
  await file.update((current) => ({ ...current, address: 'y' }));
  expect(file.lastWriteFailed?.()).toBe(false);
});

test('safety.md#room: on a disk that takes nothing, what a restart may forget is remembered, and written later', async () => {
  await using workspace = await openWorkspace();
  const disk = await makePerishableDisk(workspace, 'state', 16);
  const stateDir = disk.directory;
  const file = await openNodeFile({ stateDir, log: recordingLog() });
  for (const index of [1, 2]) await rm(join(stateDir, `node.json.reserve-${String(index)}`));
  const filler = await disk.fillUp();
  const [promise, remembered] = await Promise.allSettled([
    file.update((current) => ({ ...current, former_keys: [] })),
    file.updateOrRemember((current) => ({ ...current, address: 'x' })),
  ]);
  expect([promise.status, remembered.status]).toEqual(['rejected', 'fulfilled']);
  expect([file.get().address, file.lastWriteFailed?.()]).toEqual(['x', true]);
  expect((await openNodeFile({ stateDir, log: recordingLog() })).get().address).toBeNull();
  await rm(filler);
  await file.update((current) => ({ ...current }));
  expect((await openNodeFile({ stateDir, log: recordingLog() })).get().address).toBe('x');
});
