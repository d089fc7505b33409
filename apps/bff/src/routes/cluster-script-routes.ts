/**
 * Routes for the generated scripts (docs/joining.md#the-script). An admin makes and reads the scripts. A running script
 * calls two of these routes itself.
 */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { dismissDamage, findDamage } from '@proxpanel/cluster/observing/damage';
import { issueScriptCredential } from '@proxpanel/cluster/scripts/issue-script-credential';
import { SETUP_SCRIPT_NAME, refuseWhileScriptRuns, startScript } from '@proxpanel/cluster/scripts/join-script';
import { makeSetupScript } from '@proxpanel/cluster/scripts/make-script';
import { cloneAgain, confirmClone } from '@proxpanel/cluster/replication/clone-again';
import { rejoinNode } from '@proxpanel/cluster/replication/rejoin-node';
import { reportScriptPhase } from '@proxpanel/cluster/membership/report-script-phase';
import { isRejoinScript, REJOIN_SCRIPT_NAME } from '@proxpanel/cluster/state/script-progress';
import type { JoinScript } from '@proxpanel/cluster/ports/node-file';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import { Fault } from '@proxpanel/contracts/fault';
import type { Register } from '../http/endpoints/call.ts';
import { RawReply } from '../http/endpoints/raw-reply.ts';

export function registerClusterScriptRoutes(register: Register, context: ClusterContext, status: StatusCache): void {
  register('setupReplicaScript', async () => {
    const script = context.nodeFile.get().join_script;
    if (script === null || isRejoinScript(script))
      throw new Fault('NOT_CONFIGURED', 'This server has not joined a main server, so there is no script.');
    return scriptReply(context, SETUP_SCRIPT_NAME, script);
  });
  register('rejoinScript', async () => {
    const script = context.nodeFile.get().join_script;
    if (script === null || !isRejoinScript(script))
      throw new Fault(
        'NOT_AVAILABLE',
        'No repair script has been made; ask for one with Rejoin in Settings → Cluster.',
      );
    return scriptReply(context, REJOIN_SCRIPT_NAME, script);
  });
  register('rejoin', ({ body }) => status.after(() => rejoinNode(context, body)));
  register('cloneAgain', ({ body, user }) => status.after(() => cloneAgain(context, body, user.username)));
  register('findDamage', async () => {
    await status.after(() => findDamage(context));
    return { ok: true as const };
  });
  register('dismissDamage', async ({ user }) => {
    await status.after(() => dismissDamage(context, user.username));
    return { ok: true as const };
  });
  register('renewScript', () =>
    status.after(async () => {
      refuseWhileScriptRuns(context);
      const bytes = context.nodeFile.get().join_script?.database_bytes ?? 0;
      const reply = await makeSetupScript(context, bytes);
      if (context.own.runScripts) startScript(context, reply.script_path);
      return reply;
    }),
  );
  register('scriptCredential', async ({ scriptToken }) =>
    RawReply.text(await issueScriptCredential(context, scriptToken, () => confirmClone(context))),
  );
  register('scriptPhase', async ({ body, scriptToken }) => {
    await status.after(() => reportScriptPhase(context, scriptToken, body));
    return { ok: true as const };
  });
}

/** Root runs this script. So this function returns it only if it is exactly the script that this panel made. */
async function scriptReply({ host }: ClusterContext, name: string, script: JoinScript): Promise<RawReply> {
  const { script_path: path, script_sha256: sha256 } = script;
  const body = sha256 === undefined ? null : await host.readScript(path, sha256);
  if (body === null) throw new Fault('NOT_FOUND', 'The script is no longer on this server; make a new one.');
  return new RawReply({
    body,
    contentType: 'text/x-shellscript; charset=utf-8',
    headers: { 'Content-Disposition': `inline; filename="${name}"` },
  });
}
