/** Routes for the panel's subscribers. A reseller gets only their own (docs/panel.md#people). */
import type { Register } from '../http/endpoints/call.ts';
import { changeSubscriber, createSubscriber, type SubscriberDeps } from '@proxpanel/panel/subscribers/save-subscriber';
import { explainSignIn } from '@proxpanel/panel/subscribers/explain-sign-in';
import { exportSubscribers } from '@proxpanel/panel/subscribers/export-subscribers';
import { previewRenewal } from '@proxpanel/panel/subscribers/preview-renewal';
import { protectRouterLogin, type RouterLoginDeps } from '@proxpanel/panel/subscribers/router-logins';
import { idOfPath, ownerOf } from '@proxpanel/panel/ownership';
import { csvReply } from './csv-reply.ts';

const WHAT = 'subscriber';

export function registerSubscriberRoutes(register: Register, deps: SubscriberDeps & RouterLoginDeps): void {
  const { subscribers } = deps;
  register('listSubscribers', ({ user, query }) => subscribers.list(query, ownerOf(user)));
  register('exportSubscribers', async ({ user, query }) =>
    csvReply(deps, {
      name: 'subscribers',
      query,
      write: (writeTime) => exportSubscribers(deps, user, query, writeTime),
    }),
  );
  register('createSubscriber', async ({ user, body }) => {
    await protectRouterLogin(deps, user, { username: body.username });
    return createSubscriber(deps, user, body);
  });
  register('readSubscriber', ({ user, params }) => subscribers.find(idOfPath(params.id, WHAT), ownerOf(user)));
  register('changeSubscriber', async ({ user, params, body }) => {
    const id = idOfPath(params.id, WHAT);
    await protectRouterLogin(deps, user, { id, username: body.username });
    return changeSubscriber(deps, user, id, body);
  });
  register('removeSubscriber', async ({ user, params, body }) => {
    const target = { id: idOfPath(params.id, WHAT), rowVersion: body.row_version, owner: ownerOf(user) };
    await protectRouterLogin(deps, user, target);
    await subscribers.remove(target, user.username);
    return { ok: true };
  });
  register('previewRenewal', ({ user, params }) => previewRenewal(deps, user, idOfPath(params.id, WHAT)));
  register('signInOutlook', ({ user, params }) => explainSignIn(deps, user, idOfPath(params.id, WHAT)));
  register('subscriberUsage', ({ user, params }) => subscribers.usage(idOfPath(params.id, WHAT), ownerOf(user)));
}
