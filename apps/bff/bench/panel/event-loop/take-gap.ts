/** Asks a panel that runs with `probe.ts` for the longest gap of its event loop. */
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';

export const WITH_PROBE = { NODE_OPTIONS: `--import=${new URL('probe.ts', import.meta.url).href}` };
export const MAX_GAP_MS = 200;

export interface Gap {
  readonly wallMs: number;
  /** The thread's own work within a gap. Other programs on the machine do not lengthen it. */
  readonly cpuMs: number;
}

/** Returns the longest gap since the last call. */
export async function takeGap({ bff }: TestServer): Promise<Gap> {
  const readLines = () => bff.readLog().match(/(?<=^longest gap: ).*\}$/gm) ?? [];
  const before = readLines().length;
  if (bff.pid === undefined) throw new Error('The panel does not run.');
  process.kill(bff.pid, 'SIGUSR2');
  const lines = await waitFor(readLines, { describe: "the probe's line", until: ({ length }) => length > before });
  return JSON.parse(lines[before] ?? '') as Gap;
}
