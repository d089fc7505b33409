/** Routes with which an admin changes who is main, or who may be (docs/api.md, docs/safety.md). */
import { outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { awaitCopy, awaitCopyUnlessCutOff } from '@proxpanel/cluster/copy-wait/await-copy';
import { sellAnyway } from '@proxpanel/cluster/copy-wait/watch-cut-off';
import { confirmMainOff } from '@proxpanel/cluster/promotion/confirm-main-off';
import { allowAsync } from '@proxpanel/cluster/replication/allow-async';
import { claimMain } from '@proxpanel/cluster/promotion/claim-main';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { demoteMain, endDemotion } from '@proxpanel/cluster/promotion/demote-main';
import { endHold, setHold, acknowledgeFailover } from '@proxpanel/cluster/promotion/set-hold';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import type { Register } from '../http/endpoints/call.ts';

const ok = { ok: true } as const;

export function registerRoleChangeRoutes(register: Register, context: ClusterContext, status: StatusCache): void {
  register('hold', async ({ body, user }) => ({
    hold: await status.after(() => setHold(context, body, user.username)),
  }));
  register('endHold', async ({ user }) => ({ hold: await status.after(() => endHold(context, user.username)) }));
  register('acknowledgeFailover', async ({ user }) => {
    await status.after(() => acknowledgeFailover(context, user.username));
    return ok;
  });
  register('confirmMainOff', async ({ user }) => {
    await status.after(() => confirmMainOff(context, user.username));
    return ok;
  });
  register('claimMain', async ({ body, user }) => {
    const operation = await status.after(() => claimMain(context, body, user.username));
    return { operation_id: operation.id };
  });
  register('demote', async ({ body, user }) => {
    await status.after(() => demoteMain(context, body, user.username));
    return ok;
  });
  register('endDemotion', async () => {
    await status.after(() => endDemotion(context));
    return ok;
  });
  register('awaitCopy', async ({ body }) => {
    const isCopied = body.is_sale ? awaitCopy(context, body.slack_bytes) : awaitCopyUnlessCutOff(context);
    if (!(await isCopied)) throw outcomeUnknown();
    return ok;
  });
  register('sellAnyway', async ({ user }) => {
    await status.after(() => Promise.resolve(sellAnyway(context, user.username)));
    return ok;
  });
  register('allowAsync', async ({ body, user }) => {
    await status.after(() => allowAsync(context, body.confirm, user.username));
    return ok;
  });
}
