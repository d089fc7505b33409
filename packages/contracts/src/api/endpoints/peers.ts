/** Endpoints under /api/cluster for signed calls between servers. */
import type { Endpoint } from '../endpoint.ts';
import * as change from '../../cluster/role-change.ts';
import * as members from '../../cluster/member-keys.ts';
import * as lostRows from '../../cluster/lost-rows.ts';
import * as operations from '../../cluster/operations.ts';
import * as peer from '../../cluster/peer.ts';
import * as sessions from '../../accounts/sessions.ts';
import * as uploads from '../../panel/uploads.ts';
import { okReplySchema } from '../../primitives.ts';
import { radiusReportSchema } from '../../radius/status.ts';
import { ledgerSchema, notificationReportSchema } from '../../cluster/notification-ledger.ts';
import { readinessReportSchema } from '../../health/readiness.ts';
import { installUpdateBodySchema } from './updates.ts';

const servers = { access: 'server', runsOn: 'any' } as const;

export const serverEndpoints = {
  preflight: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/preflight',
    summary: "Main's facts and limits, before a join",
    body: peer.preflightBodySchema,
    reply: peer.preflightReplySchema,
  },
  join: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/join',
    summary: 'Become a member',
    body: peer.joinBodySchema,
    reply: peer.sealedReplySchema,
  },
  heartbeat: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/heartbeat',
    summary: "A secondary's sign of life",
    body: peer.heartbeatBodySchema,
    reply: peer.heartbeatReplySchema,
  },
  farewell: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/farewell',
    summary: 'A secondary leaves',
    body: peer.farewellBodySchema,
    reply: okReplySchema,
  },
  takeRotation: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/rotation',
    summary: 'Main hands out the next shared values',
    body: members.takeRotationBodySchema,
    reply: okReplySchema,
  },
  renewLogins: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/logins',
    summary: 'A member renews its own logins',
    body: members.renewLoginsBodySchema,
    reply: members.renewLoginsReplySchema,
  },
  prepare: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/prepare',
    summary: 'Ask a candidate to get ready',
    body: change.prepareBodySchema,
    reply: change.prepareReplySchema,
  },
  grant: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/grant',
    summary: "Ask main's leave to promote",
    body: change.grantBodySchema,
    reply: change.grantReplySchema,
  },
  discard: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/discard',
    summary: 'Give a grant back',
    body: change.discardBodySchema,
    reply: change.discardReplySchema,
  },
  operationPart: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/operation-parts/:id',
    summary: "A member's own steps of an operation",
    reply: operations.operationPartReplySchema,
  },
  promise: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/promise',
    summary: 'Promise not to promote for a while',
    body: change.promiseBodySchema,
    reply: change.promiseReplySchema,
  },
  confirmMain: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/confirm-main',
    summary: 'Am I still main?',
    body: change.confirmMainBodySchema,
    reply: change.confirmMainReplySchema,
  },
  noteHold: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/note-hold',
    summary: 'A hold that an admin has set on another server',
    body: change.noteHoldBodySchema,
    reply: okReplySchema,
  },
  takeUpdate: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/take-update',
    summary: 'Main wants this version of the panel on this server too',
    body: installUpdateBodySchema,
    reply: okReplySchema,
  },
  announce: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/announce',
    summary: 'A new main says so',
    body: peer.announceBodySchema,
    reply: peer.announceReplySchema,
  },
  peerStatus: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/peer-status',
    summary: "A member's own view of itself",
    reply: peer.peerStatusReplySchema,
  },
  noteChange: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/note-change',
    summary: "The caller's state has changed: ask for it now",
    reply: okReplySchema,
  },
  radiusReport: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/radius-report',
    summary: 'What a member has measured of its FreeRADIUS',
    reply: radiusReportSchema,
  },
  notificationReport: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/notification-report',
    summary: 'The alarms that a member sees',
    reply: notificationReportSchema,
  },
  notificationLedger: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/notification-ledger',
    summary: "A member's copy of the announced alarms and the outbox",
    reply: ledgerSchema,
  },
  readinessReport: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/readiness-report',
    summary: 'Whether a member has all that a takeover needs',
    reply: readinessReportSchema,
  },
  takeRevocations: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/revocations',
    summary: 'Sessions that were signed out on a secondary',
    body: sessions.takeRevocationsBodySchema,
    reply: okReplySchema,
  },
  takeLostRows: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/lost-rows',
    summary: 'An old main hands over rows that main never got',
    body: lostRows.takeLostRowsBodySchema,
    reply: lostRows.takeLostRowsReplySchema,
  },
  takeRejoin: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/rejoin-request',
    summary: 'Main asks a diverged server to rejoin, on behalf of an admin',
    body: lostRows.takeRejoinBodySchema,
    reply: lostRows.rejoinMemberReplySchema,
  },
  listOwnRows: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/own-rows',
    summary: 'List the rows that were written here since a fork, and hand them to the caller',
    body: lostRows.listOwnRowsBodySchema,
    reply: okReplySchema,
  },
  takeComparedRows: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/compared-rows',
    summary: 'A server hands over rows that it has written since a fork',
    body: lostRows.takeLostRowsBodySchema,
    reply: lostRows.takeLostRowsReplySchema,
  },
  takeSignIns: {
    ...servers,
    method: 'POST',
    path: '/api/cluster/sign-ins',
    summary: 'Sessions that began on a secondary',
    body: sessions.takeSignInsBodySchema,
    reply: okReplySchema,
  },
  uploadManifest: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/uploads',
    summary: 'The list of the uploads',
    reply: uploads.uploadManifestReplySchema,
  },
  upload: {
    ...servers,
    method: 'GET',
    path: '/api/cluster/uploads/:sha256',
    summary: 'A piece of one uploaded file',
    query: uploads.uploadChunkQuerySchema,
    reply: uploads.uploadChunkReplySchema,
  },
} as const satisfies Record<string, Endpoint>;
