import { expect, test } from 'vitest';
import type { HeartbeatCall, NotificationSettings } from '@proxpanel/contracts/cluster/notifications';
import { movingClock } from '../testing/moving-clock.ts';
import { recordingLog } from '../testing/node-file.ts';
import { BOOT_MS, NOW_MS, seenByMain } from '../testing/seen-cluster.ts';
import type { NotifierPort } from '../ports/notifier-ports.ts';
import { startLoops } from '../testing/start-loops.ts';

const MONITOR = { url_host: 'monitor.test' };

function aServer(settings: NotificationSettings) {
  const clock = movingClock({ bootId: 'boot', bootMs: BOOT_MS, wallMs: NOW_MS });
  const { context } = seenByMain();
  Object.assign(context, { clock, log: recordingLog() });
  const calls: HeartbeatCall[] = [];
  const notifier: NotifierPort = {
    settings: () => settings,
    send: () => Promise.reject(new Error('Nothing is sent.')),
    pingHeartbeat() {
      const call = { at: '', cause: { code: 'timeout', sentence: 'No answer.' }, failures_in_a_row: calls.length + 1 };
      calls.push(call);
      settings.heartbeat = { ...MONITOR, last_call: call };
      return Promise.resolve(call);
    },
  };
  const running = startLoops(context, ['heartbeat URL'], { notifications: { notifier } });
  return { clock, calls, memory: context.memory, [Symbol.asyncDispose]: () => running.stop() };
}

test('the URL is called once a minute, a new one at once, and the last result is kept', async () => {
  const settings: NotificationSettings = { channels: [], heartbeat: MONITOR };
  await using server = aServer(settings);
  await server.clock.runFor(130_000);
  expect(server.memory.heartbeatUrl.lastCall).toMatchObject({ failures_in_a_row: 3 });
  settings.heartbeat = MONITOR;
  await server.clock.runFor(6_000);
  expect(server.calls).toHaveLength(4);
  settings.heartbeat = null;
  await server.clock.runFor(6_000);
  expect(server.memory.heartbeatUrl.lastCall).toBeNull();
});

test("another cluster's URL is not called, and is reported once that has lasted", async () => {
  await using server = aServer({ channels: [], heartbeat: null, unused_heartbeat: MONITOR });
  await server.clock.runFor(6_000);
  expect(server.memory.heartbeatUrl.isUnused).toBe(false);
  await server.clock.runFor(10_000);
  expect(server.memory.heartbeatUrl.isUnused).toBe(true);
  expect(server.calls).toEqual([]);
});
