/**
 * This machine's clocks: the wall clock, and the time since boot (docs/safety.md#lease). Also waits, time-outs and random
 * ids.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { AdapterClock, RandomPort } from '@proxpanel/cluster/ports/ports';
import { isFileError } from './state/state-directory.ts';

const withoutProc = randomUUID();

/**
 * Creates the clock. `bootSeconds` reads /proc/uptime, which also counts the time while a virtual machine is suspended.
 * Node's own clock does not count that time. So it is used only on systems without /proc.
 */
export function createClock(): AdapterClock {
  return {
    nowMs: () => Date.now(),
    bootSeconds,
    bootId: readBootId,
    steadyMs: () => performance.now(),
    sleep,
    timeout: (durationMs) => AbortSignal.timeout(durationMs),
    startTimer(durationMs, onEnd) {
      const timer = setTimeout(onEnd, durationMs);
      timer.unref();
      return () => clearTimeout(timer);
    },
  };
}

export const random: RandomPort = { uuid: randomUUID };

async function sleep(durationMs: number, signal?: AbortSignal): Promise<void> {
  try {
    await delay(durationMs, undefined, signal === undefined ? {} : { signal });
  } catch (error) {
    if (signal?.aborted !== true) throw error;
  }
}

function bootSeconds(): number {
  try {
    // Read the file synchronously. It is in memory, so this takes only some 10 µs. The result of an asynchronous read would
    // arrive later, and would be a little too old to compare with a deadline.
    const seconds = Number.parseFloat(readFileSync('/proc/uptime', 'utf8'));
    if (Number.isFinite(seconds)) return seconds;
  } catch (error) {
    if (!isFileError(error, 'ENOENT')) throw error;
  }
  return performance.now() / 1000;
}

function readBootId(): string {
  try {
    return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  } catch (error) {
    if (!isFileError(error, 'ENOENT')) throw error;
  }
  // Without /proc, `bootSeconds` counts from the start of this process. So each process needs its own boot id.
  return withoutProc;
}
