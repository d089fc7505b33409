/** Endpoints that change many subscribers at once, or undo such a change (docs/mass-changes.md). */
import type { Endpoint } from '../endpoint.ts';
import * as bulk from '../../panel/bulk-actions.ts';
import { pageQuerySchema } from '../../panel/records.ts';
import { subscriberFiltersSchema } from '../../panel/subscribers.ts';
import * as undo from '../../panel/undo.ts';

const sellers = { access: 'seller', runsOn: 'any' } as const;
const admins = { access: 'admin', runsOn: 'any' } as const;

export const massChangeEndpoints = {
  listSubscriberIds: {
    ...sellers,
    method: 'GET',
    path: '/api/subscriber-ids',
    summary: 'The ids of all that match, for a bulk action',
    query: subscriberFiltersSchema,
    reply: bulk.subscriberIdsReplySchema,
  },
  bulkAction: {
    ...sellers,
    method: 'POST',
    path: '/api/subscribers/bulk',
    summary: 'Change or remove many subscribers: all or none',
    body: bulk.bulkActionBodySchema,
    bodyLimits: bulk.BULK_BODY_LIMITS,
    reply: bulk.bulkActionReplySchema,
    isLong: true,
  },
  massProgress: {
    access: 'seller',
    runsOn: 'main',
    method: 'GET',
    path: '/api/subscriber-changes/progress',
    summary: 'How far your running bulk action or undo is',
    reply: bulk.massProgressReplySchema,
  },
  listMassChanges: {
    ...admins,
    method: 'GET',
    path: '/api/subscriber-changes',
    summary: 'Recent changes of many subscribers, newest first',
    query: pageQuerySchema,
    reply: undo.massChangeListReplySchema,
  },
  undoMassChange: {
    ...admins,
    method: 'POST',
    path: '/api/subscriber-changes/:id/undo',
    summary: 'Undo one of them, and keep what was changed since',
    body: undo.undoBodySchema,
    reply: undo.undoReplySchema,
    isLong: true,
  },
} as const satisfies Record<string, Endpoint>;
