/** Endpoints for the panel's people (docs/panel.md#people). */
import type { Endpoint } from '../endpoint.ts';
import * as people from '../../accounts/people.ts';
import { okReplySchema } from '../../primitives.ts';
import { sessionListReplySchema } from '../../accounts/sessions.ts';
import * as tokens from '../../accounts/api-tokens.ts';

export const peopleEndpoints = {
  listPeople: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/people',
    summary: 'Who may sign in, and with which role',
    reply: people.peopleReplySchema,
  },
  createPerson: {
    access: 'admin',
    runsOn: 'any',
    method: 'POST',
    path: '/api/people',
    summary: 'Add a person: admin, staff or viewer',
    body: people.createPersonBodySchema,
    reply: people.personSchema,
    successStatus: 201,
  },
  changePerson: {
    access: 'admin',
    runsOn: 'any',
    method: 'PATCH',
    path: '/api/people/:name',
    summary:
      'Change the role, password or right to sign in, or reset the second factor; ends the sessions of this person',
    body: people.changePersonBodySchema,
    reply: people.personSchema,
  },
  listSessionsOf: {
    access: 'admin',
    runsOn: 'any',
    method: 'GET',
    path: '/api/people/:name/sessions',
    summary: 'The open sessions of a person',
    reply: sessionListReplySchema,
  },
  endSessionOf: {
    access: 'admin',
    runsOn: 'any',
    method: 'DELETE',
    path: '/api/people/:name/sessions/:id',
    summary: 'End a session of a person',
    reply: okReplySchema,
  },
  listTokens: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/cluster/tokens',
    summary: 'The API tokens, without their secrets',
    reply: tokens.tokenListReplySchema,
  },
  createToken: {
    access: 'admin',
    runsOn: 'any',
    method: 'POST',
    path: '/api/cluster/tokens',
    summary: 'On main: make an API token, which only this reply shows',
    body: tokens.createTokenBodySchema,
    reply: tokens.createTokenReplySchema,
    successStatus: 201,
    copyWait: 'brief',
  },
  revokeToken: {
    access: 'admin',
    runsOn: 'any',
    method: 'DELETE',
    path: '/api/cluster/tokens/:id',
    summary: 'End an API token on all servers',
    reply: okReplySchema,
    copyWait: 'if_writable',
  },
} as const satisfies Record<string, Endpoint>;
