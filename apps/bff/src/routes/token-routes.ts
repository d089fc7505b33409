/** Routes with which an admin manages API tokens (docs/api.md#api-tokens). */
import { requirePassword, type OwnAccountDeps } from '@proxpanel/panel/accounts/own-account';
import type { ApiTokens } from '@proxpanel/panel/tokens/api-tokens';
import { Fault } from '@proxpanel/contracts/fault';
import type { Register } from '../http/endpoints/call.ts';

interface TokenRouteDeps extends OwnAccountDeps {
  readonly apiTokens: ApiTokens;
}

export function registerTokenRoutes(register: Register, deps: TokenRouteDeps): void {
  register('listTokens', async () => ({ tokens: await deps.apiTokens.list() }));
  register('createToken', async ({ body: { own_password, ...wanted }, user }) => {
    // Main's account of the same name may belong to another person.
    if (user.scope === 'cluster') {
      throw new Fault('ADMIN_ONLY', "This session began before the join: sign in again with one of main's accounts.");
    }
    await requirePassword(deps, user, { own_password });
    return deps.apiTokens.create(wanted, user.username);
  });
  register('revokeToken', async ({ params, user }) => {
    await deps.apiTokens.revoke(params.id, user.username);
    return { ok: true as const };
  });
}
