/**
 * What node.json says about the generated script: `setup_replica.sh` or `rejoin.sh` (docs/joining.md#the-script). Pure
 * functions.
 */
import { basename } from 'node:path';
import type { ScriptPhaseBody } from '@proxpanel/contracts/cluster/script';
import type { WallMs } from '../ports/clocks.ts';
import type { JoinScript, NodeFile } from '../ports/node-file.ts';
import { withMainsAccounts, withOwnAccountsRestored } from './member-keys.ts';
import { withoutDamage } from './saved-damage.ts';

export const REJOIN_SCRIPT_NAME = 'rejoin.sh';

/** Limit for the phases in node.json, so that a script that runs many times does not make the file large. */
const PHASE_LIMIT = 60;

export function isRejoinScript(script: JoinScript): boolean {
  return basename(script.script_path) === REJOIN_SCRIPT_NAME;
}

/** Returns whether the script runs now, according to its own reports. */
export function isScriptUnderway({ finished, phases }: JoinScript): boolean {
  const last = phases.at(-1)?.phase;
  return !finished && last !== undefined && last !== 'rolled_back' && last !== 'failed';
}

/** Returns why the last run of `rejoin.sh` has failed, in the script's words. null: it has not. */
export function rejoinFailureOf(script: JoinScript | null): string | null {
  if (script === null || script.finished || !isRejoinScript(script) || isScriptUnderway(script)) return null;
  // The last report has the cause, and says whether the old data are back.
  return script.phases.at(-1)?.detail ?? null;
}

/**
 * Returns whether this server's data may be incomplete because of this script. A repair that has not stopped PostgreSQL yet, or that
 * has put the old data back, leaves them whole. An admin may need them if main is lost.
 */
export function leavesDataIncomplete(script: JoinScript): boolean {
  if (script.finished) return false;
  const reported = script.phases.map(({ phase }) => phase);
  // The script also reports `failed` if it could not put the old data back.
  const isHalfDone = reported.at(-1) === 'failed' && reported.includes('move_aside');
  // A server that is cloned again may still stream. It must not become main just before the script stops it.
  const mayBeStopped = reported.includes('stop') || script.clone_again !== undefined;
  return !isRejoinScript(script) || (isScriptUnderway(script) && mayBeStopped) || isHalfDone;
}

/** Forgets a repair that did not succeed, and that is not wanted in this form any more. */
export function withoutUnfinishedScript(file: NodeFile): NodeFile {
  return file.join_script?.finished === false ? { ...file, join_script: null } : file;
}

/** Records a new script. Only this script's tokens are valid from now on. */
export function withNewScript(file: NodeFile, script: JoinScript): NodeFile {
  return { ...file, join_script: script };
}

/** Records that the script has used its one-time token. This token is not valid any more. */
export function withCredentialSpent(file: NodeFile): NodeFile {
  return file.join_script === null ? file : { ...file, join_script: { ...file.join_script, credential_sha256: null } };
}

export function withScriptFinished(file: NodeFile): NodeFile {
  return file.join_script === null ? file : { ...file, join_script: { ...file.join_script, finished: true } };
}

/** Records the success of "Clone again". Damage and own writes have gone with the old data; a doubt stays until the comparison. */
export function withNewClone(file: NodeFile): NodeFile {
  const { membership } = file;
  const cloned = withoutDamage(withScriptFinished(file));
  if (membership?.unproved == null) return cloned;
  const unproved = { ...membership.unproved, took_writes: false };
  return { ...cloned, membership: { ...membership, divergence: null, proved_line: null, unproved } };
}

/** Returns whether the script reports its successful end. */
export function isDone({ phase, state }: ScriptPhaseBody): boolean {
  return phase === 'done' && state === 'completed';
}

/**
 * Adds the phase that the script reports. If the script has replaced this server's database or put the old one back, also
 * records whether main's accounts or this server's own accounts are valid here.
 */
export function withScriptPhase(file: NodeFile, body: ScriptPhaseBody, nowMs: WallMs): NodeFile {
  const { join_script: script } = file;
  if (script === null) return file;
  const others = script.phases.filter((phase) => phase.phase !== body.phase);
  // A second run starts with the preflight again, so the phases of the earlier run are deleted.
  const kept = body.phase === 'preflight' && body.state === 'running' ? [] : others;
  // The panel itself sets `finished` when it sees that WAL arrives. So `finished` may be true before the script reports its
  // end. By then, this server may have been compared with main, and the late report must not delete the result.
  const isNews = isDone(body) && !script.finished;
  const isJoin = file.membership !== null && !isRejoinScript(script);
  const isUndone = isJoin && body.phase === 'rolled_back' && file.membership?.awaits_copy === false;
  // If the script runs a second time and fails in its first checks, this server's copy is still good. So `finished` stays
  // true until the script replaces the data, or puts the old data back.
  const isReplaced = body.phase === 'move_aside' || body.phase === 'rolled_back';
  // A clone that has failed before it used its token may be run again.
  const isRetry = script.clone_again !== undefined && script.credential_sha256 !== null;
  const finished = isDone(body) || (script.finished && !isReplaced && !isRetry);
  const phases = [...kept, { ...body, at: new Date(nowMs).toISOString() }].slice(-PHASE_LIMIT);
  const next = {
    ...(isJoin && isNews ? withMainsAccounts(file, nowMs) : isUndone ? withOwnAccountsRestored(file, nowMs) : file),
    join_script: { ...script, finished, phases },
  };
  return isNews && script.clone_again !== undefined ? withNewClone(next) : next;
}
