/**
 * Watches the arbiter's key `main`, so that this server learns at once when main changes. Even if this watch fails, the
 * server still renews its lease and reads the keys regularly.
 */
import { logIfDefect } from '@proxpanel/contracts/defect';
import type { ClockPort, LogPort } from '@proxpanel/cluster/ports/ports';
import { isTimeout, reasonOf, type EtcdClient } from './etcd-client.ts';
import { keysOf } from './keys.ts';

const PAUSE_MS = 500;

export interface WatchOptions {
  readonly client: EtcdClient;
  readonly clock: Pick<ClockPort, 'sleep'>;
  readonly log: LogPort;
  /** If a watch brings no data for this time, it is opened again. The connection may be broken without a message. */
  readonly idleMs: number;
  readonly timeoutMs: number;
}

/**
 * Watches the key `main` until `signal` aborts. Calls `onChange` after each change. Also calls it each time when the watch
 * has opened, because this server may have missed a change before that.
 */
export async function watchMain(
  { client, clock, log, idleMs, timeoutMs }: WatchOptions,
  clusterId: string,
  onChange: () => void,
  signal: AbortSignal,
): Promise<void> {
  let isAway = false;
  while (!signal.aborted) {
    let stood = false;
    // Equivalent mutant (BooleanLiteral 1): A watch always ends with an error, and then this value is set again.
    let wasQuiet = false;
    const onLine = () => {
      if (isAway) log.info({}, 'arbiter watch reconnected');
      isAway = false;
      stood = true;
      onChange();
    };
    try {
      await client.watch(keysOf(clusterId).main, idleMs, onLine, signal);
    } catch (error) {
      logIfDefect(log, error, 'the watch of the arbiter failed');
      if (signal.aborted) return;
      // Log each interruption only once. If a watch was open and then only brought no data, that is no interruption.
      if (!stood && !isAway)
        log.warn({ reason: reasonOf(error, timeoutMs) }, 'opening the arbiter watch failed; retrying');
      isAway = !stood;
      wasQuiet = stood && isTimeout(error);
    }
    // If the watch only brought no data, open it again without a pause. So this server learns of every change in time.
    if (!wasQuiet) await clock.sleep(PAUSE_MS, signal);
  }
}
