/** What really happened to the sales (docs/safety.md#confirmed-writes). No panel may read it. Times are the world's. */
import type { PanelProcess } from '../panel/panel-process.ts';
import type { WalRecord } from '../postgres/wal.ts';

export interface Sale {
  readonly record: WalRecord;
  /** The start of PostgreSQL that has committed it. */
  readonly incarnation: number;
  /** When it began to wait. */
  readonly sinceMs: number;
  /** It has reached the disk of a member that counts. */
  isCopied: boolean;
  /** At some moment, nobody streamed or a limit of its wait had passed. */
  mayGiveUp: boolean;
  /** It was waiting in a switchover that hands over all WAL. */
  hasMetSwitchover: boolean;
  /** null: it waits, or its panel has ended. */
  answer: { readonly isSaved: boolean; readonly atMs: number } | null;
}

/** The sales of one panel process. A time named `…SinceMs` is Infinity while its condition does not hold. */
export interface Till {
  /** Oldest first. */
  readonly waiting: Set<Sale>;
  awakeSinceMs: number;
  /** Main takes writes, and nothing keeps it from renewing its lease. */
  wellSinceMs: number;
  /** PostgreSQL takes no writes. */
  stoppedSinceMs: number;
  /** And no roll-back can bring them back. */
  roleGoneSinceMs: number;
  /** No standby is connected. */
  unfollowedSinceMs: number;
  keepsUpSinceMs: number;
  /** The oldest sale has nothing left to wait for. */
  dueSinceMs: number;
  /** The best member's flush position, and when it last rose. */
  flushLsn: number | null;
  progressMs: number;
  /** Main has begun to be alone by the rules, and may not have noticed a secondary that has caught up. */
  mayBeAlone: boolean;
  /** Main has answered alone, and no secondary has come close since. */
  mustBeAlone: boolean;
  /** When the panel asked for its last successful renewal, and for the last promise of each server. */
  renewalAskedMs: number;
  readonly promisesAskedMs: Map<number, number>;
}

const TILLS = new WeakMap<PanelProcess, Till>();

export function tillOf(process: PanelProcess): Till {
  const till = TILLS.get(process) ?? createTill();
  TILLS.set(process, till);
  return till;
}

function createTill(): Till {
  return {
    waiting: new Set(),
    awakeSinceMs: Infinity,
    wellSinceMs: Infinity,
    stoppedSinceMs: Infinity,
    roleGoneSinceMs: Infinity,
    unfollowedSinceMs: Infinity,
    keepsUpSinceMs: Infinity,
    dueSinceMs: Infinity,
    flushLsn: null,
    progressMs: -Infinity,
    mayBeAlone: false,
    mustBeAlone: false,
    renewalAskedMs: -Infinity,
    promisesAskedMs: new Map(),
  };
}

export function noteRenewal(process: PanelProcess, askedMs: number): void {
  const till = tillOf(process);
  till.renewalAskedMs = Math.max(till.renewalAskedMs, askedMs);
}

export function notePromise(process: PanelProcess, serverId: number, askedMs: number): void {
  const { promisesAskedMs } = tillOf(process);
  promisesAskedMs.set(serverId, Math.max(promisesAskedMs.get(serverId) ?? -Infinity, askedMs));
}
