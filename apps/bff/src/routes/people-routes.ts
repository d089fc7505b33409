/** Routes for the panel's people (docs/panel.md#people). */
import type { Register } from '../http/endpoints/call.ts';
import { changePerson, createPerson, listPeople, type PeopleDeps } from '@proxpanel/panel/accounts/people';
import type { Revocations } from '@proxpanel/panel/accounts/revocations';
import type { SignIns } from '@proxpanel/panel/accounts/sign-ins';
import type { AuditTrail } from '@proxpanel/panel/ports';

export interface PeopleRouteDeps extends PeopleDeps {
  readonly signIns: Pick<SignIns, 'list' | 'find'>;
  readonly revocations: Pick<Revocations, 'revoke'>;
  readonly audit: AuditTrail;
}

export function registerPeopleRoutes(register: Register, deps: PeopleRouteDeps): void {
  register('listPeople', () => listPeople(deps));
  register('createPerson', ({ user, body }) => createPerson(deps, user, body));
  register('changePerson', ({ user, params, body }) => changePerson(deps, user, params.name, body));
  register('listSessionsOf', ({ user, params }) => deps.signIns.list(params.name, user));
  register('endSessionOf', async ({ user, params }) => {
    const session = await deps.signIns.find(params.name, params.id);
    const act = { actor: user.username, action: 'change', entity: 'user', entityId: params.name };
    await deps.audit.around({ ...act, changes: { sessions: 'one ended' } }, () => deps.revocations.revoke(session));
    return { ok: true as const };
  });
}
