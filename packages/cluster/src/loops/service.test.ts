import { expect, test, vi } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { recordingLog } from '../testing/node-file.ts';
import { testClock } from '../testing/test-clock.ts';
import { createTicker, startServices } from './service.ts';

const err = new ReferenceError('planted is not defined');

function portsWithoutWaits() {
  const sleeps: number[] = [];
  return { sleeps, log: recordingLog(), clock: testClock({ sleep: async (ms) => void sleeps.push(ms) }) };
}

test('restarts a loop that throws, but not one that has finished', async () => {
  const ports = portsWithoutWaits();
  const run = vi.fn(() => Promise.resolve()).mockRejectedValueOnce(err);
  const running = startServices([{ name: 'resume', run }], ports);
  await expect.poll(() => run.mock.calls.length).toBe(2);
  await running.stop();
  expect(ports.sleeps).toEqual([1_000]);
  expect(ports.log.lines).toMatchObject([{ fields: { loop: 'resume', err } }]);
});

test('does not restart a loop after the stop', async () => {
  const run = vi.fn(() => Promise.reject(err));
  await startServices([{ name: 'resume', run }], portsWithoutWaits()).stop();
  expect(run).toHaveBeenCalledTimes(1);
});

test.each([
  ['logs a defect', err, 3],
  ['ignores an abort', new DOMException('Aborted.', 'AbortError'), 2],
])('a failing tick keeps its interval, and %s during the stop', async (_, error, lines) => {
  const ports = portsWithoutWaits();
  const stop = new AbortController();
  const tick = (): Promise<void> => {
    if (ports.sleeps.length === 2) stop.abort();
    return Promise.reject(error);
  };
  await createTicker(ports, { name: 'probe', intervalMs: () => 70, tick }).run(stop.signal);
  expect(ports.sleeps).toEqual([70, 70, 70]);
  expect(ports.log.lines).toHaveLength(lines);
});

test('logs a lasting Fault once with the name of its loop, and again after a success', async () => {
  const ports = portsWithoutWaits();
  const stop = new AbortController();
  const tick = (): Promise<void> => {
    if (ports.sleeps.length === 6) stop.abort();
    return ports.sleeps.length === 3 ? Promise.resolve() : Promise.reject(new Fault('DATABASE_DOWN', 'Too slow.'));
  };
  await createTicker(ports, { name: 'probe', intervalMs: () => 70, tick }).run(stop.signal);
  const line = { fields: { loop: 'probe', code: 'DATABASE_DOWN', reason: 'Too slow.' } };
  expect(ports.log.lines).toMatchObject([line, line]);
});
