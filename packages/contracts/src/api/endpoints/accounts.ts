/** Endpoints for the dashboard, subscribers, services, routers and resellers. A reseller sees only their own subscribers. */
import type { Endpoint } from '../endpoint.ts';
import * as dashboard from '../../panel/dashboard.ts';
import { heardRoutersReplySchema } from '../../radius/heard-routers.ts';
import { subscriberRejectsSchema } from '../../radius/rejects.ts';
import * as nas from '../../panel/nas.ts';
import { okReplySchema } from '../../primitives.ts';
import * as records from '../../panel/records.ts';
import * as resellers from '../../panel/resellers.ts';
import * as services from '../../panel/services.ts';
import { importLineSchema, importQuerySchema, MAX_IMPORT_BYTES } from '../../panel/subscriber-import.ts';
import { signInOutlookSchema } from '../../panel/sign-in-outlook.ts';
import * as subscribers from '../../panel/subscribers.ts';

const users = { access: 'user', runsOn: 'any' } as const;
const sellers = { access: 'seller', runsOn: 'any' } as const;
const admins = { access: 'admin', runsOn: 'any' } as const;
const viewers = { access: 'viewer', runsOn: 'any' } as const;
const rowVersionBody = subscribers.rowVersionBodySchema;

export const accountEndpoints = {
  dashboard: {
    ...users,
    method: 'GET',
    path: '/api/dashboard',
    summary: 'Counts, sessions, and this server',
    reply: dashboard.dashboardReplySchema,
  },
  listSubscribers: {
    ...users,
    method: 'GET',
    path: '/api/subscribers',
    summary: 'A page of subscribers',
    query: subscribers.listSubscribersQuerySchema,
    reply: subscribers.subscriberListReplySchema,
  },
  exportSubscribers: {
    ...users,
    method: 'GET',
    path: '/api/subscribers.csv',
    summary: 'All that match, as CSV',
    query: subscribers.exportSubscribersQuerySchema,
    replyType: 'text/csv',
  },
  importSubscribers: {
    ...sellers,
    method: 'POST',
    path: '/api/subscribers/import',
    summary: 'Import a CSV file or a RouterOS export: all rows or none',
    bytes: { types: ['text/csv'], limitBytes: MAX_IMPORT_BYTES, onDisk: true },
    query: importQuerySchema,
    reply: importLineSchema,
    replyType: 'application/x-ndjson',
    copyWait: 'in_route',
    isLong: true,
  },
  createSubscriber: {
    ...sellers,
    method: 'POST',
    path: '/api/subscribers',
    summary: 'Add a subscriber',
    body: subscribers.createSubscriberBodySchema,
    reply: subscribers.subscriberSchema,
    successStatus: 201,
  },
  readSubscriber: {
    ...users,
    method: 'GET',
    path: '/api/subscribers/:id',
    summary: 'One subscriber',
    reply: subscribers.subscriberSchema,
  },
  changeSubscriber: {
    ...sellers,
    method: 'PATCH',
    path: '/api/subscribers/:id',
    summary: 'Change a subscriber',
    body: subscribers.changeSubscriberBodySchema,
    reply: subscribers.subscriberSchema,
  },
  removeSubscriber: {
    ...sellers,
    method: 'DELETE',
    path: '/api/subscribers/:id',
    summary: 'Remove a subscriber',
    body: rowVersionBody,
    reply: okReplySchema,
  },
  previewRenewal: {
    ...users,
    method: 'GET',
    path: '/api/subscribers/:id/renewal',
    summary: 'The expiry that a renewal would give',
    reply: subscribers.renewalReplySchema,
  },
  subscriberUsage: {
    ...users,
    method: 'GET',
    path: '/api/subscribers/:id/usage',
    summary: 'What a subscriber has used, by day',
    reply: records.usageReplySchema,
  },
  signInOutlook: {
    ...users,
    method: 'GET',
    path: '/api/subscribers/:id/sign-in',
    summary: 'Whether RADIUS would accept the subscriber now, and at which speed',
    reply: signInOutlookSchema,
  },
  subscriberRejects: {
    ...users,
    method: 'GET',
    path: '/api/subscribers/:id/rejects',
    summary: "A subscriber's latest refused sign-ins, from all servers",
    reply: subscriberRejectsSchema,
  },
  listServices: {
    ...users,
    method: 'GET',
    path: '/api/services',
    summary: 'Services',
    reply: services.serviceListReplySchema,
  },
  createService: {
    ...admins,
    method: 'POST',
    path: '/api/services',
    summary: 'Add a service',
    body: services.createServiceBodySchema,
    reply: services.serviceSchema,
    successStatus: 201,
  },
  changeService: {
    ...admins,
    method: 'PATCH',
    path: '/api/services/:id',
    summary: 'Change a service',
    body: services.changeServiceBodySchema,
    reply: services.serviceSchema,
  },
  removeService: {
    ...admins,
    method: 'DELETE',
    path: '/api/services/:id',
    summary: 'Remove a service that nobody has',
    body: rowVersionBody,
    reply: okReplySchema,
  },
  listNas: { ...viewers, method: 'GET', path: '/api/nas', summary: 'NAS devices', reply: nas.nasListReplySchema },
  createNas: {
    ...admins,
    method: 'POST',
    path: '/api/nas',
    summary: 'Add a NAS device',
    body: nas.createNasBodySchema,
    reply: nas.nasSchema,
    successStatus: 201,
  },
  changeNas: {
    ...admins,
    method: 'PATCH',
    path: '/api/nas/:id',
    summary: 'Change a NAS device',
    body: nas.changeNasBodySchema,
    reply: nas.nasSchema,
  },
  removeNas: {
    ...admins,
    method: 'DELETE',
    path: '/api/nas/:id',
    summary: 'Remove a NAS device',
    body: rowVersionBody,
    reply: okReplySchema,
  },
  routerRecipe: {
    ...viewers,
    method: 'GET',
    path: '/api/nas/recipe.rsc',
    summary: 'A RouterOS script that gives a router one RADIUS entry for each member',
    query: nas.routerRecipeQuerySchema,
    replyType: 'text/plain',
  },
  heardRouters: {
    ...viewers,
    method: 'GET',
    path: '/api/nas/heard',
    summary: 'When each server last heard each router',
    reply: heardRoutersReplySchema,
  },
  routerLine: {
    ...viewers,
    method: 'GET',
    path: '/api/nas/:id/router-line',
    summary: 'The line that points a router with a single RADIUS entry to main',
    reply: nas.routerLineReplySchema,
  },
  routerScript: {
    ...viewers,
    method: 'GET',
    path: '/api/nas/routers.rsc',
    summary: 'The single-entry lines of all routers',
    replyType: 'text/plain',
  },
  listResellers: {
    ...viewers,
    method: 'GET',
    path: '/api/resellers',
    summary: 'Resellers',
    reply: resellers.resellerListReplySchema,
  },
  createReseller: {
    ...admins,
    method: 'POST',
    path: '/api/resellers',
    summary: 'Add a reseller',
    body: resellers.createResellerBodySchema,
    reply: resellers.resellerSchema,
    successStatus: 201,
  },
  changeReseller: {
    ...admins,
    method: 'PATCH',
    path: '/api/resellers/:id',
    summary: 'Change a reseller',
    body: resellers.changeResellerBodySchema,
    reply: resellers.resellerSchema,
  },
} as const satisfies Record<string, Endpoint>;
