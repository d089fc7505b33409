/**
 * Routes for a role change. `promote` cannot be declared `runsOn: 'main'`: a secondary forwards a switchover, but carries out
 * an emergency promotion itself.
 */
import { memberAnswers } from '@proxpanel/cluster/member-api/answer-member';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { configuredRole, requireMembership } from '@proxpanel/cluster/state/membership';
import { promoteSecondary } from '@proxpanel/cluster/promotion/fail-over';
import { readLastGapMs, readOperation } from '@proxpanel/cluster/status/read-change';
import { rehearseSwitchover } from '@proxpanel/cluster/switchover/rehearse-switchover';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import { switchOver } from '@proxpanel/cluster/switchover/switch-over';
import { checkGoBack, findGap } from '@proxpanel/cluster/switchover/go-back/check-go-back';
import { goBack } from '@proxpanel/cluster/switchover/go-back/go-back';
import { changePlacement } from '@proxpanel/cluster/switchover/placement/change-placement';
import { readPlacement } from '@proxpanel/cluster/status/status-placement';
import type { Register } from '../http/endpoints/call.ts';
import { passedOn, type Forward } from '../http/forwarding/calls/forward-call.ts';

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
  register('rehearse', async ({ user }) => {
    requireMembership(context.nodeFile.get());
    return rehearseSwitchover(context, user.username, await readLastGapMs(context));
  });
  register('previewGoBack', async ({ params, user }) => ({
    reasons: await checkGoBack(context, params.id, user.username),
    gap: findGap(context, params.id),
  }));
  register('goBack', async ({ params, body, user }) => {
    const operation = await status.after(() => goBack(context, params.id, body, user.username));
    return { operation_id: operation.id };
  });
  register('prepareGoBack', (call) => memberAnswers.prepareGoBack(context, call));
  register('changePlacement', async ({ body, user }) => {
    await status.after(() => changePlacement(context, body, user.username));
    return { placement: readPlacement(context, requireMembership(context.nodeFile.get())) };
  });
  register('operation', ({ params }) => readOperation(context, params.id));
}

function isMain(context: ClusterContext): boolean {
  return configuredRole(context.nodeFile.get().membership) === 'main';
}
