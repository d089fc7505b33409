/**
 * Routes for a change of main. An admin may call `promote`, `rehearse` and `backupDone` on any server. A secondary forwards
 * these calls to main, but it carries out an emergency promotion itself.
 */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { configuredRole, requireMembership } from '@proxpanel/cluster/state/membership';
import { promoteSecondary } from '@proxpanel/cluster/promotion/fail-over';
import { readLastGapMs, readOperation } from '@proxpanel/cluster/status/read-change';
import { recordBackup, recordNightlyBackup } from '@proxpanel/cluster/state/record-backup';
import { rehearseSwitchover } from '@proxpanel/cluster/switchover/rehearse-switchover';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import { switchOver } from '@proxpanel/cluster/switchover/switch-over';
import { changePlacement } from '@proxpanel/cluster/switchover/placement/change-placement';
import { readPlacement } from '@proxpanel/cluster/status/status-placement';
import { Fault } from '@proxpanel/contracts/fault';
import type { Call, ForwardedCall, Register } from '../http/endpoints/call.ts';
import type { RawReply } from '../http/endpoints/raw-reply.ts';

type Forward = (call: ForwardedCall) => Promise<RawReply>;

export function registerSwitchoverRoutes(
  register: Register,
  context: ClusterContext,
  status: StatusCache,
  forward: Forward,
): void {
  register('promote', async (call) => {
    const { body, user } = call;
    if (body.mode === 'switchover' && !isMain(context)) {
      const { node_id: own } = requireMembership(context.nodeFile.get());
      const passed = { ...body, node_id: body.node_id ?? own };
      return forward({
        ...passedOn(call),
        name: 'promote',
        method: 'POST',
        path: '/api/cluster/promote',
        body: passed,
      });
    }
    const promote = body.mode === 'switchover' ? switchOver : promoteSecondary;
    const operation = await status.after(() => promote(context, body, user.username));
    return { operation_id: operation.id };
  });
  register('rehearse', async (call) => {
    if (isMain(context)) return rehearseSwitchover(context, call.user.username, await readLastGapMs(context));
    requireMembership(context.nodeFile.get());
    return forward({ ...passedOn(call), name: 'rehearse', method: 'POST', path: '/api/cluster/rehearse', body: {} });
  });
  registerBackupRoutes(register, context, status, forward);
  register('changePlacement', async ({ body, user }) => {
    await status.after(() => changePlacement(context, body, user.username));
    return { placement: readPlacement(context, requireMembership(context.nodeFile.get())) };
  });
  register('operation', ({ params }) => readOperation(context, params.id));
}

function registerBackupRoutes(
  register: Register,
  context: ClusterContext,
  status: StatusCache,
  forward: Forward,
): void {
  register('backupDone', async (call) => {
    const { body, user } = call;
    if (configuredRole(context.nodeFile.get().membership) === 'secondary') {
      return forward({ ...passedOn(call), name: 'backupDone', method: 'POST', path: '/api/cluster/backup-done', body });
    }
    await status.after(() => recordBackup(context, body, user.username));
    return { ok: true };
  });
  register('nightlyBackup', async (call) => {
    const { body, user } = call;
    if (configuredRole(context.nodeFile.get().membership) === 'secondary') {
      return forward({
        ...passedOn(call),
        name: 'nightlyBackup',
        method: 'POST',
        path: '/api/cluster/nightly-backup',
        body,
      });
    }
    await status.after(() => recordNightlyBackup(context, body, user.username));
    return { ok: true };
  });
}

function isMain(context: ClusterContext): boolean {
  return configuredRole(context.nodeFile.get().membership) === 'main';
}

type Caller = Pick<Call<'promote'>, 'wasForwarded' | 'sessionToken' | 'signal'>;

/**
 * Returns the parts of the caller's request that the forwarded call needs.
 *
 * @throws Fault NOT_MAIN for a call that another server has forwarded already: the servers would send such a call back and
 * forth.
 */
function passedOn(caller: Caller): Pick<ForwardedCall, 'sessionToken' | 'signal'> {
  if (caller.wasForwarded || caller.sessionToken === null) {
    throw new Fault('NOT_MAIN', 'This server is not the main one, and it was asked on behalf of another server.');
  }
  return { sessionToken: caller.sessionToken, signal: caller.signal };
}
