/**
 * Makes rejoin.sh, which repairs an old main that has diverged: it holds rows that the new main does not have
 * (docs/safety.md#rejoin, docs/failover.md#the-old-main-returns).
 */
import type { SetupSecondaryReply } from '@proxpanel/contracts/cluster/membership';
import { Fault } from '@proxpanel/contracts/fault';
import type { Divergence } from '@proxpanel/contracts/cluster/role-change';
import type { ScriptsContext } from './context.ts';
import { REJOIN_SCRIPT_NAME } from '../state/script-progress.ts';
import { otherPeers } from '../state/membership.ts';
import { makeScript } from './make-script.ts';
import { renderScript, type ScriptInput } from './render-script.ts';
import headingRejoin from './sh/heading-rejoin.sh';
import stepsRejoin from './sh/steps-rejoin.sh';
import usageRejoin from './sh/usage-rejoin.sh';
import type { JoinScript } from '../ports/node-file.ts';

interface RejoinOptions {
  /** Set if the panel itself repairs this server. Of the old data, the script then keeps only the WAL, unless `keep_old_data` is on. */
  readonly attempt?: number;
  readonly mustClone?: boolean;
  readonly cloneAgain?: JoinScript['clone_again'];
}

/** Makes rejoin.sh. Throws NOT_SECONDARY on main, and PREFLIGHT_FAILED when POSTGRES_CONTROL is not set. */
export async function makeRejoinScript(
  context: ScriptsContext,
  { attempt, mustClone = false, cloneAgain }: RejoinOptions = {},
): Promise<SetupSecondaryReply> {
  const { membership, damage } = context.nodeFile.get();
  // A fenced server (the panel stopped its writes) may have no `divergence` in node.json yet. Then nobody knows whether it
  // wrote WAL after the new main's promotion. So the script tries pg_rewind first, which finds this out.
  // A server with neither only lacks WAL that main has removed, and has nothing to rewind.
  const usual = membership?.divergence?.repair ?? (membership?.fence === null ? 'base_backup' : 'rewind');
  // A rewind would keep the damaged pages.
  const repair = mustClone || damage !== undefined ? 'base_backup' : usual;
  const isCloneAgain = cloneAgain !== undefined;
  const keepWalFrom = attempt === undefined ? null : (membership?.divergence?.fork_lsn ?? null);
  // Another secondary may have been off, and may later need this WAL from this server.
  const keepsOldWal = membership !== null && otherPeers(membership).length > 1;
  const keepsOldData = membership?.settings.keep_old_data === true;
  return makeScript(context, {
    attempt,
    cloneAgain,
    name: REJOIN_SCRIPT_NAME,
    databaseBytes: await ownDatabaseBytes(context),
    follows: false,
    render: (input) => renderRejoinScript({ ...input, repair, keepWalFrom, keepsOldData, keepsOldWal, isCloneAgain }),
  });
}

/**
 * Returns the size of this server's database. Until the new main was promoted, both servers had the same data. So a clone
 * of the new main's database needs about as much space.
 */
async function ownDatabaseBytes(context: ScriptsContext): Promise<number> {
  try {
    return await context.replication.databaseBytes();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    // This server's database is down, so use the size from the last script, or 0. The script also measures
    // the data directory.
    return context.nodeFile.get().join_script?.database_bytes ?? 0;
  }
}

export interface RejoinScriptInput extends ScriptInput {
  /**
   * `rewind`: the script tries pg_rewind first. `base_backup`: the script copies main's whole database. pg_rewind cannot
   * help in this case, because both servers have the same timeline number from different promotions.
   */
  readonly repair: Divergence['repair'];
  /** Of the old data, keep only the WAL from this LSN on. Missing or null: keep all. */
  readonly keepWalFrom?: string | null;
  /** Keep all old data in spite of `keepWalFrom`, if the disk has space for them. */
  readonly keepsOldData?: boolean;
  /** Of the new data, keep also the WAL that this server itself does not need. */
  readonly keepsOldWal?: boolean;
  /** The old data are a copy of main's too, so a clone that has started is never rolled back. */
  readonly isCloneAgain?: boolean;
}

/** Returns the text of rejoin.sh; see renderScript. */
export function renderRejoinScript(input: RejoinScriptInput): string {
  return renderScript(
    {
      name: 'rejoin.sh',
      heading: headingRejoin,
      values: {
        ASIDE_LABEL: 'rejoin',
        REPAIR: input.repair,
        KEEP_WAL_FROM: input.keepWalFrom ?? '',
        KEEP_OLD_DATA: input.keepsOldData === true ? 'yes' : 'no',
        KEEP_OLD_WAL: input.keepsOldWal === true ? 'yes' : 'no',
        CLONE_AGAIN: input.isCloneAgain === true ? 'yes' : 'no',
        NO_SLOT_REMEDY,
      },
      usage: usageRejoin,
      steps: stepsRejoin,
    },
    input,
  );
}

const NO_SLOT_REMEDY =
  "main's panel makes it again by itself within a minute when it can reach its database; then get a new script.";
