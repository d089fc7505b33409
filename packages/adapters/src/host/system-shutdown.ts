/** How the panel of the Debian package learns that its machine shuts down. */
import { existsSync } from 'node:fs';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import type { Ports } from '@proxpanel/cluster/ports/ports';

/** Root holds a delay inhibitor of logind for as long as a connection lasts (packaging/debian/watch-shutdown.sh). */
const INHIBITOR_SOCKET = '/run/proxpanel-inhibitor.sock';
const ANSWER_LIMIT_MS = 60_000;
const FIRST_PAUSE_MS = 5_000;
/** Each attempt writes to the journal, and a machine may have no logind for good. */
const LONGEST_PAUSE_MS = 600_000;

export interface ShutdownHandlers {
  /** The shutdown goes on when this ends, or after 30 s. */
  readonly prepare: () => Promise<void>;
  /** No shutdown is under way. Called with the first inhibitor, and after an announced shutdown that did not happen. */
  readonly cancel: () => Promise<void>;
}

/**
 * Says whether the machine is known to reboot or power off. The panel's unit creates this file before it sends SIGTERM. The
 * panel cannot ask systemd itself: without root that needs D-Bus, which may be missing or already stopped.
 */
export function isSystemStopping(): boolean {
  return existsSync('/run/proxpanel-system-stopping');
}

/**
 * Creates the service that delays each shutdown through logind until the panel has prepared for it. logind refuses an inhibitor
 * during a shutdown, so the next one that it grants shows that the shutdown was cancelled or has failed.
 */
export function createShutdownInhibitor(
  { clock, log }: { readonly clock: Pick<Ports['clock'], 'sleep'>; readonly log: Ports['log'] },
  handlers: ShutdownHandlers,
  socketPath: string = INHIBITOR_SOCKET,
): { readonly name: string; run(signal: AbortSignal): Promise<void> } {
  let state: 'unknown' | 'running' | 'announced' = 'unknown';
  let failures = 0;

  const hold = async (signal: AbortSignal): Promise<void> => {
    for await (const isShuttingDown of readAnnouncements(socketPath, signal)) {
      failures = 0;
      if (isShuttingDown) {
        state = 'announced';
        log.info({}, 'a shutdown was announced');
        await handlers.prepare();
        log.info({}, 'releasing the shutdown inhibitor');
        return;
      }
      if (state === 'running') continue;
      log.info({}, 'holding the shutdown inhibitor');
      await handlers.cancel();
      state = 'running';
    }
    if (failures === 0 && state !== 'announced' && !signal.aborted) {
      log.warn({ unit: 'proxpanel-inhibitor@' }, 'no shutdown inhibitor: a shutdown would not hand over');
    }
    failures += 1;
  };

  return {
    name: 'shutdown-inhibitor',
    async run(signal: AbortSignal): Promise<void> {
      while (!signal.aborted) {
        await hold(signal);
        await clock.sleep(Math.min(FIRST_PAUSE_MS * 2 ** failures, LONGEST_PAUSE_MS), signal);
      }
    },
  };
}

/** Yields logind's PreparingForShutdown, and holds the inhibitor meanwhile. Ends when that is refused or lost. */
async function* readAnnouncements(path: string, signal: AbortSignal): AsyncGenerator<boolean> {
  const socket = connect({ path, timeout: ANSWER_LIMIT_MS });
  const lines = createInterface({ input: socket, signal });
  socket.once('timeout', () => lines.close());
  socket.on('error', () => lines.close());
  try {
    for await (const line of lines) {
      socket.setTimeout(0);
      yield line === 'b true';
    }
  } catch (error) {
    if (error !== socket.errored) throw error;
  } finally {
    lines.close();
    socket.destroy();
  }
}
