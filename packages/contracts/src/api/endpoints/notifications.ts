/** Endpoints for notifications (docs/notifications.md). */
import type { Endpoint } from '../endpoint.ts';
import * as notifications from '../../cluster/notifications.ts';
import { emptyBodySchema, okReplySchema } from '../../primitives.ts';

export const notificationEndpoints = {
  readNotifications: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/cluster/notifications',
    summary: 'The notification channels and the heartbeat URL, without secrets',
    reply: notifications.notificationSettingsSchema,
  },
  createChannel: {
    access: 'admin',
    runsOn: 'main',
    method: 'POST',
    path: '/api/cluster/notifications/channels',
    summary: 'Add a notification channel',
    body: notifications.channelBodySchema,
    reply: notifications.channelSchema,
    successStatus: 201,
    copyWait: 'full',
  },
  changeChannel: {
    access: 'admin',
    runsOn: 'main',
    method: 'PUT',
    path: '/api/cluster/notifications/channels/:id',
    summary: 'Change a channel; a secret that is left out stays',
    body: notifications.channelBodySchema,
    reply: notifications.channelSchema,
    copyWait: 'full',
  },
  removeChannel: {
    access: 'admin',
    runsOn: 'main',
    method: 'DELETE',
    path: '/api/cluster/notifications/channels/:id',
    summary: 'Remove a channel',
    reply: okReplySchema,
    copyWait: 'full',
  },
  testChannel: {
    access: 'admin',
    runsOn: 'any',
    method: 'POST',
    path: '/api/cluster/notifications/channels/:id/test',
    summary: 'Send a test message from this server',
    body: emptyBodySchema,
    reply: notifications.channelTestReplySchema,
  },
  setHeartbeatUrl: {
    access: 'admin',
    runsOn: 'main',
    method: 'PUT',
    path: '/api/cluster/notifications/heartbeat',
    summary: 'Set and test, or remove, the URL of an outside monitor',
    body: notifications.heartbeatUrlBodySchema,
    reply: notifications.heartbeatUrlReplySchema,
    copyWait: 'full',
  },
  listDeliveries: {
    access: 'viewer',
    runsOn: 'any',
    method: 'GET',
    path: '/api/cluster/notifications/deliveries',
    summary: 'The delivery log, newest first',
    reply: notifications.deliveriesReplySchema,
  },
} as const satisfies Record<string, Endpoint>;
