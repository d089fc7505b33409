/**
 * Describes the progress of this server's join: the script, its phases, and the clone (docs/joining.md#the-script,
 * docs/joining.md#after-the-join).
 */
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { inFields, say } from '@proxpanel/contracts/messages/say';
import type { StatusContext } from './context.ts';
import { scriptCommand, SETUP_SCRIPT_NAME } from '../scripts/join-script.ts';
import { isRejoinScript, REJOIN_SCRIPT_NAME } from '../state/script-progress.ts';
import { configuredRole, slotNameOf } from '../state/membership.ts';

/** Returns the progress of the join. Returns null unless this server is a secondary that joined by a script. */
export function readJoinProgress(context: StatusContext): JoinProgress | null {
  const { membership, join_script: script } = context.nodeFile.get();
  if (membership === null || script === null || configuredRole(membership) !== 'secondary') return null;
  const expired = context.clock.nowMs() > Date.parse(script.credential_expires_at);
  const name = isRejoinScript(script) ? REJOIN_SCRIPT_NAME : SETUP_SCRIPT_NAME;
  // Only the script knows the name of the directory, and whether it lies beside the data directory or in it.
  const note = say('This server keeps its old data. To see where, run: {command}', {
    command: panelCommand(context.own.commands, 'old-data'),
  });
  return {
    node_id: membership.node_id,
    slot_name: membership.slot_name ?? slotNameOf(membership.node_id),
    main_address: script.main_address,
    script_path: script.script_path,
    script_command: scriptCommand(context.own, script.script_path),
    // This command downloads the script, for an admin who cannot read it on this server's disk. The token goes through the
    // shell's own printf, not through curl's arguments, because every user of the machine can read these arguments.
    download_command: `printf 'Authorization: Bearer %s' "$TOKEN" | curl -fsSOH @- ${context.own.apiUrl}/api/cluster/${name}`,
    credential_expires_at: script.credential_sha256 === null || expired ? null : script.credential_expires_at,
    ...inFields('old_database_note', note),
    database_bytes: script.database_bytes,
    runs: context.memory.isScriptRunning ? 'running' : context.own.runScripts ? 'offered' : 'by_hand',
    phases: script.phases,
    clone: context.memory.cloneOfThisServer,
    finished: script.finished,
    is_clone_again: script.clone_again === undefined ? undefined : true,
  };
}
