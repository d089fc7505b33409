/** Routes for requests between servers. Requests and replies are signed (docs/api.md#servers, docs/safety.md#signatures). */
import { memberAnswers } from '@proxpanel/cluster/member-api/answer-member';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import type { Register } from '../http/endpoints/call.ts';

export function registerClusterServerRoutes(register: Register, context: ClusterContext, status: StatusCache): void {
  register('preflight', (call) => memberAnswers.preflight(context, call));
  register('heartbeat', (call) => memberAnswers.heartbeat(context, call));
  register('peerStatus', (call) => memberAnswers.peerStatus(context, call));
  register('noteChange', (call) => memberAnswers.noteChange(context, call));
  register('noteServing', (call) => memberAnswers.noteServing(context, call));
  register('radiusReport', (call) => memberAnswers.radiusReport(context, call));
  register('readinessReport', (call) => memberAnswers.readinessReport(context, call));
  register('notificationReport', (call) => memberAnswers.notificationReport(context, call));
  register('notificationLedger', (call) => memberAnswers.notificationLedger(context, call));
  register('takeRotation', (call) => memberAnswers.takeRotation(context, call));
  register('renewLogins', (call) => memberAnswers.renewLogins(context, call));
  register('takeUpdate', (call) => memberAnswers.takeUpdate(context, call));
  register('uploadManifest', (call) => memberAnswers.uploadManifest(context, call));
  register('upload', (call) => memberAnswers.upload(context, call));
  register('promise', (call) => memberAnswers.promise(context, call));
  register('confirmMain', (call) => memberAnswers.confirmMain(context, call));
  register('operationPart', (call) => memberAnswers.operationPart(context, call));
  register('grant', (call) => memberAnswers.grant(context, call));
  register('discard', (call) => memberAnswers.discard(context, call));
  // These change what the page shows at once.
  register('join', (call) => status.after(() => memberAnswers.join(context, call)));
  register('farewell', (call) => status.after(() => memberAnswers.farewell(context, call)));
  register('announce', (call) => status.after(() => memberAnswers.announce(context, call)));
  register('noteHold', (call) => status.after(() => memberAnswers.noteHold(context, call)));
  register('prepare', (call) => status.after(() => memberAnswers.prepare(context, call)));
}
