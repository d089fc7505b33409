/**
 * What a server answers to each call of another member. The caller is checked before (docs/safety.md#signatures). The panel's routes
 * use this table.
 */
import type { BodyOf, EndpointName, QueryOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { acceptHeartbeat } from '../heartbeat/accept-heartbeat.ts';
import { acceptPromise } from '../lease/promises.ts';
import { acceptJoin } from '../membership/accept-join.ts';
import { answerPreflight } from '../membership/answer-preflight.ts';
import { answerRenewal } from '../membership/answer-renewal.ts';
import { acceptFarewell } from '../membership/remove-node.ts';
import { takeRotation } from '../membership/rotation/take-rotation.ts';
import { answerUpload } from '../parity/pull-uploads.ts';
import { acceptAnnouncement } from '../peers/accept-announcement.ts';
import { answerConfirmation } from '../peers/answer-confirmation.ts';
import { answerPeerStatus } from '../peers/answer-peer-status.ts';
import { acceptServingReport } from '../peers/hear-mains-calls.ts';
import { acceptUpdate } from '../peers/install-update.ts';
import type { PeerEndpointName, VerifiedPeer } from '../ports/peer-ports.ts';
import { acceptHold } from '../promotion/set-hold.ts';
import { currentReport } from '../radius/read-radius.ts';
import { ownNotificationReport } from '../notifications/exchange-reports.ts';
import { ownReadiness } from '../readiness/read-readiness.ts';
import { answerListOwnRows } from '../replication/lost-rows/compare-sides.ts';
import { acceptMerge } from '../replication/lost-rows/merge-harmless-list.ts';
import { takeComparedRows, takeLostRows } from '../replication/lost-rows/take-lost-rows.ts';
import { acceptRejoin } from '../replication/rejoin-member.ts';
import { acceptPrepare } from '../switchover/accept-prepare.ts';
import { answerDiscard } from '../switchover/answer-discard.ts';
import { answerGrant } from '../switchover/answer-grant.ts';
import { acceptGoBack } from '../switchover/go-back/accept-go-back.ts';
import type { ClusterContext } from '../loops/cluster-context.ts';

/** Members also tell each other which sessions have begun and ended, and whom RADIUS has refused. The panel answers that itself. */
export type AnsweredName = Exclude<
  PeerEndpointName,
  'takeRevocations' | 'spendCode' | 'listRevocations' | 'takeSignIns' | 'searchRejectLog'
>;

export interface MemberCall<Name extends EndpointName> {
  readonly body: BodyOf<Name>;
  readonly query: QueryOf<Name>;
  /** The `:name` parts of the path. */
  readonly params: Readonly<Record<string, string>>;
  readonly peer: VerifiedPeer;
  readonly remoteAddress: string;
}

type MemberAnswers = {
  readonly [Name in AnsweredName]: (context: ClusterContext, call: MemberCall<Name>) => Promise<ReplyOf<Name>>;
};

const ok = { ok: true } as const;

export const memberAnswers: MemberAnswers = {
  preflight: (context) => answerPreflight(context),
  join: (context, { body, peer, remoteAddress }) => acceptJoin(context, body, peer, remoteAddress),
  heartbeat: (context, { body, peer, remoteAddress }) => acceptHeartbeat(context, body, peer, remoteAddress),
  async farewell(context, { body, peer }) {
    await acceptFarewell(context, body.node_id, peer.nodeId);
    return ok;
  },
  async takeRotation(context, { body, peer }) {
    await takeRotation(context, body, peer);
    return ok;
  },
  renewLogins: (context, { body, peer }) => answerRenewal(context, body, peer.nodeId),
  announce: (context, { body, peer }) => acceptAnnouncement(context, body, peer.nodeId),
  async takeUpdate(context, { body, peer }) {
    await acceptUpdate(context, body.version, peer.nodeId);
    return ok;
  },
  peerStatus(context, { peer }) {
    context.memory.shutdown?.heardBy.add(peer.nodeId);
    return Promise.resolve(answerPeerStatus(context));
  },
  noteChange({ memory }) {
    memory.hasPeerChanged = true;
    return Promise.resolve(ok);
  },
  noteServing: (context, { body, peer, remoteAddress }) =>
    Promise.resolve(acceptServingReport(context, body, peer, remoteAddress)),
  radiusReport: (context) => Promise.resolve(currentReport(context, context.memory.ownRadius)),
  readinessReport: (context) => Promise.resolve(ownReadiness(context)),
  notificationReport: (context) => Promise.resolve(ownNotificationReport(context)),
  notificationLedger: ({ memory }) => Promise.resolve(memory.outbox.ledger),
  async uploadManifest({ uploads }) {
    const list = await uploads.list();
    return { uploads: list === null ? null : [...list] };
  },
  takeLostRows: (context, { body, peer }) => takeLostRows(context, body, peer),
  takeComparedRows: (context, { body, peer }) => takeComparedRows(context, body, peer),
  compareJournals: (context, { body }) => context.lostRows.compareJournals(body),
  mergeLostRows: (context, { body, peer }) => acceptMerge(context, body, peer),
  takeRejoin: (context, { body, peer }) => acceptRejoin(context, body.list_id, peer),
  async listOwnRows(context, { body, peer }) {
    await answerListOwnRows(context, body.fork_lsn, peer);
    return ok;
  },
  upload: (context, { params, query }) => answerUpload(context, params['sha256'] ?? '', query.offset),
  async noteHold(context, { body }) {
    await acceptHold(context, body.hold);
    return ok;
  },
  promise: (context, { body, peer }) => acceptPromise(context, body, peer.nodeId),
  confirmMain: (context, { body, peer }) => answerConfirmation(context, body, peer.nodeId),
  operationPart: async ({ operationFiles }, { params }) => ({
    operation: await operationFiles.read(params['id'] ?? ''),
  }),
  prepare: (context, { body, peer }) => acceptPrepare(context, body, peer.nodeId),
  prepareGoBack: (context, { body, peer }) => acceptGoBack(context, body, peer.nodeId),
  grant: (context, { body, peer }) => answerGrant(context, body, peer.nodeId),
  discard: (context, { body, peer }) => answerDiscard(context, body, peer.nodeId),
};
