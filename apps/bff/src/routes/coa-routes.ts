/** Routes for Disconnect and CoA (docs/radius-setup.md#disconnect-and-coa). */
import { testRouter, type TestDeps } from '@proxpanel/panel/coa/test-router';
import { idOfPath, ownerOf } from '@proxpanel/panel/ownership';
import { protectRouterLogin, type RouterLoginDeps } from '@proxpanel/panel/subscribers/router-logins';
import type { Register } from '../http/endpoints/call.ts';

export function registerCoaRoutes(register: Register, deps: TestDeps, logins: RouterLoginDeps): void {
  const { store } = deps;
  register('coaStatus', () => store.status());
  register('settleHeldDisconnects', ({ user, body }) => store.settleHeld(body, user.username));
  register('testCoa', ({ user, params, signal }) =>
    testRouter(deps, idOfPath(params.id, 'NAS device'), user.username, signal),
  );
  register('subscriberSessions', ({ user, params }) =>
    store.sessions(idOfPath(params.id, 'subscriber'), ownerOf(user)),
  );
  register('disconnectSubscriber', async ({ user, params }) => {
    const id = idOfPath(params.id, 'subscriber');
    await protectRouterLogin(logins, user, { id });
    return store.disconnect(id, ownerOf(user), user.username);
  });
}
