/** Knows whether this server's database shows the writes that it has forwarded. */
import type { WaitDeps } from './wait-queue.ts';

const MAX_REPLAY_WAIT_MS = 1_000;
const MAX_POLL_MS = 50;

export interface ReplayDeps extends Pick<WaitDeps, 'clock'> {
  /** null: the database is down, or does not follow main. */
  readonly replayPosition: () => Promise<bigint | null>;
}

export interface ReplayWatch {
  /** Waits briefly for a write. false: it has not arrived, so `missing` reports it. */
  waitFor(position: bigint | null, signal: AbortSignal): Promise<boolean>;
  /** Returns the newest write that has not arrived. */
  missing(): Promise<MissingWrite | null>;
  forget(): void;
}

interface MissingWrite {
  /** null: main stopped before it could say. Any later position of main may be filled in. */
  position: bigint | null;
}

export function createReplayWatch(deps: ReplayDeps): ReplayWatch {
  let newest: MissingWrite | null = null;

  async function missing(): Promise<MissingWrite | null> {
    if (newest === null) return null;
    const replayed = await deps.replayPosition();
    if (hasArrived(newest, replayed)) newest = null;
    return newest;
  }

  return {
    missing,
    forget() {
      newest = null;
    },
    async waitFor(position, signal) {
      // A server that is known to lag must not delay each write.
      if (position !== null && (await missing()) === null && (await arrives(deps, position, signal))) return true;
      newest = { position: newest === null ? position : laterOf(newest.position, position) };
      return false;
    },
  };
}

function hasArrived(write: MissingWrite | null, replayed: bigint | null): boolean {
  return write?.position != null && replayed !== null && replayed >= write.position;
}

function laterOf(one: bigint | null, other: bigint | null): bigint | null {
  if (one === null || other === null) return null;
  return one > other ? one : other;
}

async function arrives({ clock, replayPosition }: ReplayDeps, position: bigint, signal: AbortSignal): Promise<boolean> {
  const endMs = clock.steadyMs() + MAX_REPLAY_WAIT_MS;
  for (let pauseMs = 2; clock.steadyMs() < endMs && !signal.aborted; pauseMs = Math.min(pauseMs * 2, MAX_POLL_MS)) {
    const replayed = await replayPosition();
    if (replayed === null) return false;
    if (replayed >= position) return true;
    await clock.sleep(pauseMs, signal);
  }
  return false;
}
