/** Endpoints for Disconnect and CoA. A router's switch is a field of the router. */
import type { Endpoint } from '../endpoint.ts';
import * as coa from '../../radius/coa.ts';

export const coaEndpoints = {
  coaStatus: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/nas/coa',
    summary: 'Which routers answer Disconnect and CoA, and what is queued or waits for an admin',
    reply: coa.coaStatusReplySchema,
  },
  settleHeldDisconnects: {
    access: 'admin',
    runsOn: 'any',
    method: 'POST',
    path: '/api/nas/coa/held',
    summary: 'Send or discard the disconnects that wait for an admin',
    body: coa.settleHeldBodySchema,
    reply: coa.settleHeldReplySchema,
  },
  testCoa: {
    access: 'admin',
    runsOn: 'any',
    method: 'POST',
    path: '/api/nas/:id/test',
    summary: 'Ask a router to end a session that does not exist, to see whether it answers',
    reply: coa.coaTestReplySchema,
    copyWait: 'none',
  },
  subscriberSessions: {
    access: 'user',
    runsOn: 'any',
    method: 'GET',
    path: '/api/subscribers/:id/sessions',
    summary: "A subscriber's sessions, and what their routers have answered",
    reply: coa.subscriberSessionsReplySchema,
  },
  disconnectSubscriber: {
    access: 'seller',
    runsOn: 'any',
    method: 'POST',
    path: '/api/subscribers/:id/disconnect',
    summary: "Queue the end of a subscriber's open sessions",
    reply: coa.subscriberSessionsReplySchema,
    successStatus: 202,
  },
} as const satisfies Record<string, Endpoint>;
