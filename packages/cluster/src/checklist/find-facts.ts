/**
 * Collects the facts for the checklist after a failover. For example: does DNS lead to this server, and does each router
 * send its requests here? No call to another machine takes more than 4 s.
 */
import { certificateAge } from '@proxpanel/contracts/health/certificate-age';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import { backupCommand, panelCommand } from '@proxpanel/contracts/messages/host-commands';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { AfterFailoverFacts, OldMainFacts, RouterFacts } from '@proxpanel/failover/operations/checklist';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { senderOf, cloneOf } from '../observing/observe-replication.ts';
import { apiUrlAt } from '../ports/own-server.ts';
import type { Membership } from '../ports/node-file.ts';
import { addressOfMain, otherPeers, peerById } from '../state/membership.ts';
import { readLastBackup } from '../state/record-backup.ts';
import type { ChecklistContext } from './context.ts';
import { leadsHere } from './leads-here.ts';

const HTTPS_PORT = 443;

/**
 * Call this on main only. Does not check things whose lines have ended already. Throws the database's Fault
 * if a query fails.
 */
export async function findFacts(
  context: ChecklistContext,
  membership: Membership,
  list: Checklist,
  keptRows: number,
): Promise<AfterFailoverFacts> {
  const address = addressOfMain(context);
  const hasEnded = (kind: string): boolean => {
    const lines = list.lines.filter((line) => line.kind === kind);
    return lines.length > 0 && lines.every(({ state }) => state !== 'open');
  };
  const [name, certificate, routers] = await Promise.all([
    hasEnded('dns') ? null : lookUpName(context, membership, list.panel_name, address),
    hasEnded('certificate') ? null : readCertificate(context, address, list.panel_name),
    hasEnded('router') ? null : findRouters(context, membership, list, address),
  ]);
  const backup = hasEnded('backup') ? null : await readLastBackup(context);
  const { writesAllowed: allowed, sentence, said } = context.roles.view();
  const redis = await context.redis.look();
  const oldMain = findOldMain(context, membership, list, keptRows);
  const isBackupScheduled = context.memory.parity?.has_backup_schedule === true;
  return {
    address,
    name,
    certificate,
    routers,
    oldMain,
    hadBackups: backup !== null,
    backup: backup !== null && Date.parse(backup.at) >= Date.parse(list.takeover.writing_at) ? backup : null,
    isBackupScheduled,
    backupCommand: isBackupScheduled
      ? backupCommand(context.own.commands, 'run')
      : panelCommand(context.own.commands, 'backup-done --tool pg_dump'),
    // Main wrote the checklist to its database at `opened_at`. This proves that the database took writes at that time.
    writes: { allowed, sentence, said, tookWriteAt: withoutMs(list.opened_at) },
    redis: { isMain: redis.state === 'main', ...inTurn(redis.alert ?? redis) },
    hasSameImages: compareImages(context, list),
  };
}

function findOldMain(
  context: ChecklistContext,
  membership: Membership,
  list: Checklist,
  keptRows: number,
): OldMainFacts | null {
  const { from_node_id: nodeId, heard_at: heardAt } = list.takeover;
  const peer = nodeId === null ? null : peerById(membership, nodeId);
  if (peer === null || peer.status === 'removed') return null;
  const state = stateOfOldMain(context, membership, peer);
  const lastGoodMs = context.memory.probes.get(peer.node_id)?.lastGoodAtMs ?? 0;
  const isProbeLater = lastGoodMs > (heardAt === null ? 0 : Date.parse(heardAt));
  const lastHeardAt = isProbeLater ? new Date(lastGoodMs).toISOString() : heardAt;
  // Report the time of the last contact only for a silent server. While the old main answers, this time changes at every
  // check, and each change would write the list again.
  const silentSince = state !== 'silent' || lastHeardAt === null ? null : withoutMs(lastHeardAt);
  return { name: peer.display_name, state, heardAt: silentSince, keptRows };
}

function stateOfOldMain({ memory }: ChecklistContext, membership: Membership, peer: Peer): OldMainFacts['state'] {
  const { positions, probes, heartbeats } = memory;
  const { node_id: nodeId } = peer;
  if (nodeId === membership.main_node_id) return 'main';
  if (cloneOf(positions, peer, membership) !== null || heartbeats.get(nodeId)?.cloning === true) return 'copying';
  if (positions !== null && senderOf(positions, nodeId)?.state === 'streaming') return 'follows';
  const probe = probes.get(nodeId);
  if (probe?.reply == null || probe.lastFailedAtMs !== null) return 'silent';
  return probe.reply.standing === 'diverged' ? 'diverged' : 'returned';
}

function compareImages({ memory }: ChecklistContext, { takeover }: Checklist): boolean | null {
  const theirs = takeover.from_node_id === null ? undefined : memory.probes.get(takeover.from_node_id)?.reply?.parity;
  const own = memory.parity?.uploads ?? null;
  return theirs?.uploads == null || own === null ? null : theirs.uploads === own;
}

async function lookUpName(
  context: ChecklistContext,
  membership: Membership,
  name: string | null,
  ownAddress: string,
): Promise<AfterFailoverFacts['name']> {
  if (name === null) return null;
  const { addresses, fault } = await context.outside.addressesOf(name);
  const there = otherPeers(membership).find((peer) => addresses.includes(peer.address));
  // Only an address that no server of the cluster has can be that of a load balancer.
  const isElsewhere = addresses.length > 0 && there === undefined && !addresses.includes(ownAddress);
  const isPassedOn = isElsewhere && (await leadsHere(context, name));
  return { name, addresses: addresses.toSorted(), fault, server: there?.display_name ?? null, isPassedOn };
}

async function readCertificate(
  context: ChecklistContext,
  address: string,
  name: string | null,
): Promise<AfterFailoverFacts['certificate']> {
  const url = new URL(apiUrlAt(context.own, address));
  // If the panel itself does not serve https, a proxy on this machine may do so. Then ask at the usual port, 443.
  const port = url.protocol === 'https:' && url.port !== '' ? Number(url.port) : HTTPS_PORT;
  const found = await context.outside.certificateAt(address, port, name);
  if (found === null) return null;
  return { ...certificateAge(found, context.clock.nowMs()), name, isForName: found.isForName };
}

async function findRouters(
  context: ChecklistContext,
  membership: Membership,
  list: Checklist,
  address: string,
): Promise<RouterFacts[]> {
  const isAlone = isOnlyOneSince(context, membership, Date.parse(list.takeover.writing_at));
  const kept = new Map(list.lines.map((line) => [line.key, line.params['counted_from']]));
  return (await context.panelFacts.routers(address)).map(({ id, name, command, newestAt }): RouterFacts => {
    const before = kept.get(`router:${String(id)}`);
    // At the first check, remember the time of the router's newest accounting record. A later record then shows that the
    // router has sent a request since that check.
    const countedFrom = before === undefined ? newestAt : typeof before === 'string' ? before : null;
    // Both times come from the router's own clock. So the comparison is right even if that clock is wrong.
    const hasAsked = newestAt !== null && (countedFrom === null || Date.parse(newestAt) > Date.parse(countedFrom));
    return { id, name, command, countedFrom, hasAsked, isCertainlyHere: isAlone };
  });
}

/**
 * Returns true if this server has heard no other server since `sinceMs`. The RADIUS program of every server writes its
 * accounting records into main's database, and a record does not say which server wrote it. If all other servers are silent,
 * this server wrote it.
 */
function isOnlyOneSince({ memory }: ChecklistContext, membership: Membership, sinceMs: number): boolean {
  const { positions, probes } = memory;
  return otherPeers(membership).every(({ node_id: nodeId }) => {
    const isConnected = positions !== null && senderOf(positions, nodeId) !== null;
    return !isConnected && (probes.get(nodeId)?.lastGoodAtMs ?? 0) < sinceMs;
  });
}

/** Formats a time for a sentence. The page converts it into the reader's time zone. */
function withoutMs(at: string): string {
  return `${new Date(at).toISOString().slice(0, 19)}Z`;
}
