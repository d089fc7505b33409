/** Tests when the time of a caller's newest token is written to node.json (docs/safety.md#signatures). */
import { expect, test, vi } from 'vitest';
import type { NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { reasonsInLog, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { testClock } from '@proxpanel/cluster/testing/test-clock';
import { createNewestTimes } from './newest-times.ts';
import { stopTimers } from './testing/test-timers.ts';

const NOW = 10_000;

/** Creates the times of a server at second `NOW`. Each write waits for what `disk.work` returns. */
async function someTimes(before: Record<string, number> = {}) {
  stopTimers();
  const { file } = await temporaryNodeFile();
  await file.update((now) => ({ ...now, newest_iat_by_issuer: before }));
  const disk = { writes: 0, work: (): Promise<void> => Promise.resolve() };
  const update: NodeFilePort['update'] = (change) => ((disk.writes += 1), disk.work().then(() => file.update(change)));
  const log = recordingLog();
  const times = createNewestTimes({
    nodeFile: { ...file, update },
    clock: testClock({ nowMs: () => NOW * 1_000 }),
    log,
  });
  const record = (iat: number) => times.record('node:2', iat, NOW);
  return { times, disk, log, record, onDisk: () => file.get().newest_iat_by_issuer };
}

test('no heartbeat waits for the disk: the newest time is written a second later, and only once', async () => {
  const { times, disk, record, onDisk } = await someTimes();
  await record(NOW);
  await record(NOW - 5);
  expect([disk.writes, times.sinceStart('node:2')]).toEqual([0, NOW]);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(onDisk()).toEqual({ 'node:2': NOW });
  await record(NOW);
  await times.close();
  expect(disk.writes).toBe(1);
});

test('safety.md#signatures: a time in the future is on disk before its call counts, and covers the next 5 s', async () => {
  const { disk, record, onDisk } = await someTimes();
  await record(NOW + 30);
  expect(onDisk()).toEqual({ 'node:2': NOW + 35 });
  await record(NOW + 35);
  expect(disk.writes).toBe(1);
  await record(NOW + 36);
  await record(NOW + 41);
  expect([disk.writes, onDisk()]).toEqual([2, { 'node:2': NOW + 41 }]);
});

test('a write that fails is told and repeated, with the newer time that has come meanwhile', async () => {
  const { disk, log, record, onDisk } = await someTimes();
  await record(NOW - 5);
  disk.work = () => record(NOW).then(() => Promise.reject(new Error('No space.')));
  await vi.advanceTimersByTimeAsync(1_000);
  disk.work = () => Promise.reject(new Error('Still no space.'));
  await vi.advanceTimersByTimeAsync(1_000);
  disk.work = () => Promise.resolve();
  await vi.advanceTimersByTimeAsync(1_000);
  expect([onDisk(), reasonsInLog({ log })]).toEqual([{ 'node:2': NOW }, ['No space.', 'Still no space.']]);
});

test('callers that were silent for more than an hour leave node.json', async () => {
  const { times, record, onDisk } = await someTimes({ 'node:3': NOW - 3_600, 'node:4': NOW - 3_601 });
  await record(NOW);
  await times.close();
  expect(onDisk()).toEqual({ 'node:2': NOW, 'node:3': NOW - 3_600 });
});

test('a write that is still to come does not keep the panel from ending', async () => {
  const { times, record } = await someTimes();
  // No spy here: after this file Vitest restores each spy again, and the next file would get the stopped timer.
  const setTimer = vi.fn<typeof setTimeout>(setTimeout);
  vi.stubGlobal('setTimeout', setTimer);
  await record(NOW);
  const timer = setTimer.mock.results[0]?.value as NodeJS.Timeout;
  vi.unstubAllGlobals();
  expect(timer.hasRef()).toBe(false);
  await times.close();
  expect(vi.getTimerCount()).toBe(0);
});
