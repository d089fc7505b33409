/** Runs one hook in a process group of its own, and leaves nothing of that group behind. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { basename, dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { HookResult } from '@proxpanel/cluster/ports/hook-ports';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

const MAX_OUTPUT_BYTES = 4_096;
/** A process that left the group may keep the output open for ever. */
const DRAIN_MS = 500;
const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** The group ends when descriptor 3 closes. So a killed panel leaves no hook that acts on an old role. */
const LAUNCHER = '( (read -r _ <&3; kill -KILL 0) >/dev/null 2>&1 & ); exec "$0" 2>&1 3<&-';

export async function spawnHook(
  file: string,
  variables: Readonly<Record<string, string>>,
  limitMs: number,
  signal: AbortSignal,
): Promise<HookResult> {
  signal.throwIfAborted();
  const limit = AbortSignal.timeout(limitMs);
  const child = spawn('/bin/sh', ['-c', LAUNCHER, file], {
    cwd: dirname(file),
    env: { PATH, LANG: 'C.UTF-8', ...variables },
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore', 'pipe'],
  });
  let output = Buffer.alloc(0);
  child.stdout?.on('data', (chunk: Buffer) => {
    output = Buffer.concat([output, chunk]).subarray(-MAX_OUTPUT_BYTES);
  });
  const closed = new Promise((resolve) => child.once('close', resolve));
  const name = basename(file);
  let failure: Sentence | null;
  try {
    await once(child, 'exit', { signal: AbortSignal.any([signal, limit]) });
    failure = failureOf(name, String(child.exitCode ?? child.signalCode));
  } catch (error) {
    if (!limit.aborted) throw error;
    failure = say('The hook "{name}" was killed at its time limit of {limit_ms}.', { name, limit_ms: limitMs });
  } finally {
    killGroup(child.pid);
    await Promise.race([closed, sleep(DRAIN_MS)]);
    for (const stream of child.stdio) stream?.destroy();
  }
  return { failure, output: output.toString() };
}

function failureOf(name: string, status: string): Sentence | null {
  if (status === '0') return null;
  return status === '127'
    ? say('The hook "{name}" failed: a command or its interpreter is missing, or it has Windows line ends.', { name })
    : say('The hook "{name}" failed with exit status {status}.', { name, status });
}

function killGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // The group has ended already.
  }
}
