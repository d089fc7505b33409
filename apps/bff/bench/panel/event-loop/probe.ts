/** Loaded into a panel with `--import`. At each SIGUSR2, it logs the event loop's longest gap since the last one. */
import { isMainThread } from 'node:worker_threads';

const TICK_MS = 5;

function readClocks(): { wallMs: number; cpuMs: number } {
  const { user, system } = process.threadCpuUsage();
  return { wallMs: performance.now(), cpuMs: (user + system) / 1_000 };
}

if (isMainThread) {
  let last = readClocks();
  let longest = { wallMs: 0, cpuMs: 0 };
  const tick = (): void => {
    const now = readClocks();
    longest.wallMs = Math.max(longest.wallMs, now.wallMs - last.wallMs);
    longest.cpuMs = Math.max(longest.cpuMs, now.cpuMs - last.cpuMs);
    last = now;
  };
  setInterval(tick, TICK_MS).unref();
  process.on('SIGUSR2', () => {
    tick();
    process.stderr.write(`longest gap: ${JSON.stringify(longest)}\n`);
    longest = { wallMs: 0, cpuMs: 0 };
  });
}
