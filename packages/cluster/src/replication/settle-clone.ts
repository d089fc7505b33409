/**
 * Ends a "Clone again" whose script has not reported a success. While a script is unfinished, the panel neither starts
 * PostgreSQL nor sets its source, and the server may be unable to take over (docs/safety.md#clone-again).
 */
import { isCreatedAfter } from '../observing/damage.ts';
import type { DatabaseFiles } from '../ports/database-files.ts';
import type { JoinScript, NodeFile } from '../ports/node-file.ts';
import { configuredRole } from '../state/membership.ts';
import { leavesDataIncomplete, rejoinFailureOf, withNewClone, withScriptFinished } from '../state/script-progress.ts';
import type { ReplicationContext } from './context.ts';
import { needsRepair } from './rejoin-node.ts';

/** As long as a script's token is valid. */
const ABANDONED_AFTER_MS = 15 * 60_000;
const FAILURE_SHOWN_MS = 3_600_000;

/** @param files null: not known now. */
export async function settleClone(context: ReplicationContext, files: DatabaseFiles | null): Promise<void> {
  if (context.nodeFile.get().join_script?.clone_again === undefined) return;
  await context.nodeFile.update((file) => settled(context, file, files));
}

function settled({ clock, memory }: ReplicationContext, file: NodeFile, files: DatabaseFiles | null): NodeFile {
  const { join_script: script, membership } = file;
  if (membership === null || script?.clone_again === undefined || script.finished) return file;
  const { asked_at: askedAt } = script.clone_again;
  if (isCreatedAfter(files, askedAt, clock.nowMs())) return memory.isScriptRunning ? file : withNewClone(file);
  const silentMs = Math.abs(clock.nowMs() - Date.parse(script.phases.at(-1)?.at ?? askedAt));
  const isAbandoned = silentMs > ABANDONED_AFTER_MS && !memory.isScriptRunning;
  const isObsolete = configuredRole(membership) !== 'secondary' || needsRepair(membership);
  const hasEnded = leavesDataIncomplete(script)
    ? isAbandoned && files !== null
    : isAbandoned || isObsolete || rejoinFailureOf(script) !== null;
  return hasEnded ? withScriptFinished(file) : file;
}

/** Returns why "Clone again" has failed within the last hour, in the script's words. */
export function cloneFailureOf(script: JoinScript | null, nowMs: number): string | null {
  const last = script?.clone_again !== undefined && script.finished ? script.phases.at(-1) : undefined;
  if (last?.phase !== 'failed' && last?.phase !== 'rolled_back') return null;
  return nowMs - Date.parse(last.at) < FAILURE_SHOWN_MS ? last.detail : null;
}
