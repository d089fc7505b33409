/**
 * Keeps `newest_iat_by_issuer` in node.json. For each caller, this is the time in the newest token that this server has
 * accepted. This time must survive a restart (docs/safety.md#signatures).
 */
import { withNewestTimes } from '@proxpanel/cluster/ports/shared-node-file';
import type { ClockPort, LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';

/** Write at most once a second. Otherwise each heartbeat would have to wait for the disk. */
const WRITE_EVERY_MS = 1_000;
/**
 * If a caller's clock is ahead, node.json gets a time that is this much later than the token's time. So the caller's next
 * tokens need no new write.
 */
const AHEAD_SECONDS = 5;
/**
 * Older entries are deleted. They are not needed after a restart: this server then does not trust the time in any token from
 * before the restart.
 */
const KEPT_SECONDS = 3_600;

export interface NewestTimes {
  /** The time in the newest token of this caller that an earlier process may have accepted. -Infinity when none is known. */
  beforeStart(issuer: string): number;
  /**
   * The time in the newest token of this caller that this process accepted without a nonce. -Infinity when there is none.
   */
  sinceStart(issuer: string): number;
  /**
   * Records the time in an accepted token (seconds).
   *
   * If the caller's clock is ahead, its token would still look new after a crash and a restart of this server. So in this
   * case the promise resolves only after the write to node.json. All other tokens are older than a later restart, and this
   * server does not trust them then. So their times may be written later.
   */
  record(issuer: string, iat: number, nowSeconds: number): Promise<void>;
  /** Writes the times that are not written yet. */
  close(): Promise<void>;
}

export function createNewestTimes(parts: {
  readonly nodeFile: NodeFilePort;
  readonly clock: ClockPort;
  readonly log: LogPort;
}): NewestTimes {
  const { nodeFile, clock, log } = parts;
  const before = new Map(Object.entries(nodeFile.get().newest_iat_by_issuer));
  const since = new Map<string, number>();
  /** The times in node.json. If a caller's clock is ahead, its time here is later than the time in its newest token. */
  const written = new Map(before);
  const pending = new Map<string, number>();
  let timer: NodeJS.Timeout | null = null;

  async function write(): Promise<void> {
    // Equivalent mutant (ConditionalExpression 1): `clearTimeout` does nothing with null.
    if (timer) clearTimeout(timer);
    timer = null;
    if (pending.size === 0) return;
    const batch = new Map(pending);
    pending.clear();
    const oldest = clock.nowMs() / 1000 - KEPT_SECONDS;
    try {
      await nodeFile.update((file) => withNewestTimes(file, batch, oldest));
    } catch (error) {
      for (const [issuer, iat] of batch) pending.set(issuer, Math.max(iat, pending.get(issuer) ?? iat));
      throw error;
    }
    for (const [issuer, iat] of batch) written.set(issuer, Math.max(iat, written.get(issuer) ?? iat));
  }

  function writeSoon(): void {
    timer ??= setTimeout(() => {
      write().catch((error: unknown) => {
        log.error(errorFields(error), "saving the peers' replay protection timestamps to node.json failed; retrying");
        writeSoon();
      });
    }, WRITE_EVERY_MS);
    timer.unref();
  }

  return {
    beforeStart: (issuer) => before.get(issuer) ?? -Infinity,
    sinceStart: (issuer) => since.get(issuer) ?? -Infinity,
    record: async (issuer, iat, nowSeconds) => {
      since.set(issuer, Math.max(iat, since.get(issuer) ?? iat));
      if (iat <= (written.get(issuer) ?? -Infinity)) return;
      if (iat > nowSeconds) {
        pending.set(issuer, iat + AHEAD_SECONDS);
        await write();
      } else {
        pending.set(issuer, Math.max(iat, pending.get(issuer) ?? iat));
        writeSoon();
      }
    },
    close: write,
  };
}
