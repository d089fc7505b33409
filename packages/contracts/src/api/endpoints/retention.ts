/** Endpoints for the retention of sessions, daily counters, the audit log and events. */
import type { Endpoint } from '../endpoint.ts';
import * as retention from '../../panel/retention.ts';

export const retentionEndpoints = {
  readRetention: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/settings/retention',
    summary: 'How long old rows are kept, and the size of each table',
    reply: retention.retentionReplySchema,
  },
  previewRetention: {
    access: 'admin',
    runsOn: 'any',
    method: 'GET',
    path: '/api/settings/retention/preview',
    summary: 'How many rows these periods, in days, would delete',
    query: retention.previewRetentionQuerySchema,
    reply: retention.retentionPreviewSchema,
  },
  changeRetention: {
    access: 'admin',
    runsOn: 'any',
    method: 'PATCH',
    path: '/api/settings/retention',
    summary: 'Change how long old rows are kept',
    body: retention.changeRetentionBodySchema,
    reply: retention.retentionSettingsSchema,
  },
} as const satisfies Record<string, Endpoint>;
