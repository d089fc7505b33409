/** Rows of the table in `find-blockers.ts`. They check how many of main's writes this server has. */
import { WITHOUT_ADMIN, when, type BlockRow, type CandidateView } from './rule.ts';
import { hasSpaceToTakeOver, sayHowFull, sayNoRoom } from '../health/disk-space.ts';
import { evaluateFreshness, type Freshness } from '../replication/freshness.ts';
import { lsnDistanceBytes } from '../replication/lsn.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { MAX_LAG_BYTES } from '../operations/plans.ts';

export const ROWS_OF_DATA: readonly BlockRow[] = [
  {
    code: 'stale',
    blocks: WITHOUT_ADMIN,
    why: (view) => {
      const fresh = freshnessOf(view);
      return fresh?.state === 'stale' ? [fresh.why] : sayLostWal(view);
    },
  },
  {
    code: 'freshness_unknown',
    blocks: WITHOUT_ADMIN,
    why: (view) => {
      const fresh = freshnessOf(view);
      return fresh?.state === 'unknown' ? [fresh.why] : [];
    },
  },
  {
    code: 'not_streaming',
    blocks: ['planned'],
    why: ({ database }) => when(!database.walFlows, () => say('No WAL of main reaches this server.')),
  },
  {
    code: 'lag',
    blocks: ['planned'],
    why: ({ database }) => {
      const end = database.mainsEnd?.history.at(-1)?.lsn;
      const replayed = database.replayedLsn ?? null;
      // Equivalent mutant (ConditionalExpression 3): No comparison with undefined is true, so the distance is 0.
      if (end === undefined || replayed === null) return [];
      const bytes = lsnDistanceBytes(end, replayed);
      return when(bytes > MAX_LAG_BYTES, () =>
        say('This server is {bytes} behind; wait until it has caught up.', { bytes }),
      );
    },
  },
  {
    code: 'disk_full',
    // If main is lost, a server with a full disk is still better than none.
    blocks: ['planned'],
    why: ({ database: { disks = [], noRoom } }) => {
      const full = disks.filter((disk) => !hasSpaceToTakeOver(disk)).map(sayHowFull);
      return full.length > 0 || noRoom === undefined ? full : [sayNoRoom(noRoom.disk)];
    },
  },
  {
    code: 'not_synchronous',
    blocks: WITHOUT_ADMIN,
    warnsAdmin: true,
    // A changed setting takes effect only after some time. So also check the arbiter's record: it names the servers that
    // main's commits wait for.
    why: (view) =>
      when(isSyncPromised(view) && !isSynchronous(view), () =>
        say('Main went on without its synchronous standby: what it acknowledged since then may be missing here.'),
      ),
  },
];

/**
 * Says why main may have written more than this server knows of. null: nothing speaks for that, or this server does not know
 * the end of main's WAL or of its own.
 */
export function whyMainMayHaveMore(view: CandidateView): Sentence | null {
  if (view.self.mustCatchUp === true) return say('What main wrote after the shutdown of this server is not known.');
  const fresh = freshnessOf(view);
  if (fresh?.state !== 'unknown') return null;
  return fresh.cause === 'went_on_unheard' || fresh.cause === 'own_absence' ? fresh.why : null;
}

/** After a change to `sync`, the arbiter's record may say so before this server has the new setting. */
function isSyncPromised({ policy, arbiter }: CandidateView): boolean {
  return arbiter !== null && (policy.durability === 'sync' || arbiter.durability?.state === 'sync');
}

function isSynchronous({ arbiter, self }: CandidateView): boolean {
  return arbiter?.durability?.state === 'sync' && arbiter.durability.nodeIds.includes(self.nodeId);
}

/**
 * Evaluates whether this server has enough of main's writes (docs/safety.md#fresh). null: the observation has no facts about the
 * end of main's WAL, or `acknowledgedWal` tells it better.
 */
function freshnessOf(view: CandidateView): Freshness | null {
  const { database, policy } = view;
  if (database.mainsEnd === undefined || acknowledgedWal(view) !== null) return null;
  return evaluateFreshness(database.mainsEnd, database.heldLsn ?? null, policy);
}

/**
 * A standby may have acknowledged the first part of its last record, which is no commit yet. After a restart, PostgreSQL does not
 * count this part any more. Large records with several pages have some ten kB.
 */
export const UNFINISHED_RECORD_BYTES = 32 * 1024;

/**
 * With `sync`, the arbiter's record says how much WAL this server has acknowledged to main. Main's clients rely on this WAL.
 * With all of it, this server is fresh. Without a part of it, this server is stale, and the limits for a lag do not count.
 * null: it is not certain, so the limits count.
 */
function acknowledgedWal(view: CandidateView): { readonly lackingBytes: number } | null {
  const { database, policy, arbiter } = view;
  const acknowledged = arbiter?.acknowledgedLsn ?? null;
  const heldLsn = database.heldLsn ?? null;
  if (policy.durability !== 'sync' || !isSynchronous(view) || acknowledged === null || heldLsn === null) return null;
  const lackingBytes = lsnDistanceBytes(acknowledged, heldLsn);
  if (lackingBytes === 0) return { lackingBytes };
  // While WAL flows, the record may be a moment newer than what is known of this server's database.
  const isNewer = database.walFlows && arbiter?.lease != null;
  return isNewer || lackingBytes <= UNFINISHED_RECORD_BYTES ? null : { lackingBytes };
}

/** Main may still reach an arbiter that is silent here, and may have changed the record to go on alone. */
function isRecordCurrent({ arbiter }: CandidateView): boolean {
  return arbiter?.silent === false;
}

/** Returns whether `sync` proves that this server has every commit that main has confirmed to a client. */
export function hasEveryCommit(view: CandidateView): boolean {
  return isRecordCurrent(view) && acknowledgedWal(view)?.lackingBytes === 0;
}

/** Returns whether the arbiter's record says that commits waited for this server, and no acknowledged WAL is known to be missing. */
export function isSyncInForce(view: CandidateView): boolean {
  return isRecordCurrent(view) && isSynchronous(view) && (acknowledgedWal(view)?.lackingBytes ?? 0) === 0;
}

/** WAL can be lost if the machine was set back to an older snapshot, or if its disk lost writes. */
function sayLostWal(view: CandidateView): readonly Sentence[] {
  const bytes = acknowledgedWal(view)?.lackingBytes ?? 0;
  if (bytes === 0) return sayWalOfOthers(view);
  return [say('This server no longer has {bytes} that it had acknowledged to main.', { bytes })];
}

/** Another standby may have lost what it had acknowledged. Then its answer says that it is not ahead, and only the record knows better. */
function sayWalOfOthers({ arbiter, database: { heldLsn } }: CandidateView): readonly Sentence[] {
  // While main has the lease, one standby is often a little behind another one.
  if (arbiter?.lease !== null || arbiter.durability?.state !== 'sync' || heldLsn == null) return [];
  const bytes = Math.max(...(arbiter.acknowledgedByOthers ?? []).map(({ lsn }) => lsnDistanceBytes(lsn, heldLsn)));
  return when(bytes > UNFINISHED_RECORD_BYTES, () =>
    say('This server lacks {bytes} that another server had acknowledged to main.', { bytes }),
  );
}
