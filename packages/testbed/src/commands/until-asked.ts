import { commandLineOf, isAlive, readProcess, type ProcessIdentity } from '../processes.ts';

/** Resolves when this process gets a signal to end. Also resolves when the process that started it has ended. */
export async function untilAsked(signal: AbortSignal): Promise<void> {
  const callers = findCallers();
  const { promise, resolve } = Promise.withResolvers<void>();
  const watch = setInterval(() => {
    if (!callers.every(isAlive)) resolve();
  }, 1_000);
  signal.addEventListener('abort', () => resolve(), { once: true });
  if (signal.aborted) resolve();
  await promise;
  clearInterval(watch);
}

/** Returns the process that started this one. If that is only the shell of an npm script or of npx, also returns the npm process. */
function findCallers(): ProcessIdentity[] {
  const parent = readProcess(process.ppid);
  if (!parent) return [];
  const npm = /^\S*sh -c .*(bootstrap\.sh|proxpanel)/.test(commandLineOf(parent.pid) ?? '')
    ? readProcess(parent.parentPid)
    : undefined;
  return npm ? [parent, npm] : [parent];
}
