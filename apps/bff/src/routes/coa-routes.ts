/** Routes for Disconnect and CoA (docs/radius-setup.md#disconnect-and-coa). */
import { testRouter, type TestDeps } from '@proxpanel/panel/coa/test-router';
import { idOfPath, ownerOf } from '@proxpanel/panel/ownership';
import type { Register } from '../http/endpoints/call.ts';

export function registerCoaRoutes(register: Register, deps: TestDeps): void {
  const { store } = deps;
  register('coaStatus', () => store.status());
  register('settleHeldDisconnects', ({ user, body }) => store.settleHeld(body, user.username));
  register('testCoa', ({ user, params, signal }) =>
    testRouter(deps, idOfPath(params.id, 'NAS device'), user.username, signal),
  );
  register('subscriberSessions', ({ user, params }) =>
    store.sessions(idOfPath(params.id, 'subscriber'), ownerOf(user)),
  );
  register('disconnectSubscriber', ({ user, params }) =>
    store.disconnect(idOfPath(params.id, 'subscriber'), ownerOf(user), user.username),
  );
}
