/**
 * Main accepts a server into the cluster. The server gets a row in the table of nodes, a replication slot, a line in main's
 * pg_hba.conf, and encrypted logins (docs/joining.md#join). A server that repeats its join gets the same node id and slot.
 */
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { JoinGrant, MemberLogins } from '@proxpanel/contracts/cluster/member-keys';
import type { JoinBody } from '@proxpanel/contracts/cluster/peer';
import { settingsForPeers } from '@proxpanel/contracts/cluster/settings';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { majorVersionOf } from '@proxpanel/failover/versions/postgres-versions';
import { say } from '@proxpanel/contracts/messages/say';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import { tlsIdentityOf } from './advance-tls.ts';
import { requireArbiter, requireStillMain, requireWritableMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import { requireFreeName } from './rename-node.ts';
import { takeLease } from '../lease/hold-lease.ts';
import { prepareForNewcomers } from '../lease/newcomers.ts';
import { closeMember, copyMemberRows, openMember, makeLogins } from '../state/member-keys.ts';
import { withJoinedMember } from '../state/member-list.ts';
import { hbaLinesFor, requireMembership, slotNameOf, withMembership } from '../state/membership.ts';
import { ownPromotions } from '../observing/promotions.ts';
import { refuseHarmfulSettings } from '../observing/recovery-settings.ts';
import type { ArbiterView } from '../ports/arbiter-ports.ts';
import type { VerifiedPeer } from '../ports/peer-ports.ts';
import type { ClusterRows, NewNode } from '../ports/ports.ts';
import { makeEvent } from '../state/record-event.ts';
import { currentRotationGrant } from '../state/shared-values.ts';

/**
 * Accepts a server that asks to join.
 *
 * @returns `sealed`: the join grant (ids, logins and settings), encrypted with the public key of the joining server. Other
 * servers know the cluster secret, but cannot read the grant. `by`: main's public key.
 */
export async function acceptJoin(
  context: MembershipContext,
  body: JoinBody,
  peer: VerifiedPeer,
  remoteAddress: string,
): Promise<{ sealed: string; by: string }> {
  return context.lock.run(say('the join of another server'), async () => {
    const asked = requireWritableMain(context);
    const publicKey = refuseMisfit(context, body, peer);
    // An older panel does not look at main's settings before it joins.
    refuseHarmfulSettings(await context.replication.recoverySettings());
    // A removal has just made a new secret, for example. The joining server trusts only the certificate of that one.
    if (asked.settings.tls === 'on') await context.replication.keepTls(tlsIdentityOf(asked));
    const arbiterView = await requireArbiter(context);
    const keys = context.nodeFile.get().member_keys;
    const { row, logins } = await insertOrFindNode(context, body, publicKey);
    const slotName = slotNameOf(row.id);
    await holdLease(context, arbiterView);
    // With an arbiter, main takes a lease when the first secondary joins. The lease brings a new term, so read the
    // membership only after main has the lease.
    const reign = requireMembership(context.nodeFile.get());
    await context.replication.createSlot(slotName);
    const joined = await context.nodeFile.update((file) => {
      if (file.membership !== null) requireStillMain(context, reign);
      prepareForNewcomers(context, [row], arbiterView);
      return withMembership(file, (now) => withJoinedMember(now, row, remoteAddress));
    });
    if (joined.membership !== null)
      await context.replication.writeHbaBlock(hbaLinesFor(joined.membership, context.own.databaseName));
    await openRedis(context);
    const grant = await grantFor(context, { row, slotName, logins });
    return { sealed: await context.seal.seal('logins', keys, publicKey, grant), by: keys.public_key };
  });
}

/**
 * Creates the login with which the joining server signs in to Redis. If Redis does not answer or has lost its data, does not
 * throw, so that the join still succeeds. The panel tries again regularly and reports the fault.
 */
async function openRedis(context: MembershipContext): Promise<void> {
  await copyMemberRows(context);
  await context.redis.ensureReplicationUsers().catch((error: unknown) => {
    context.log.warn(errorFields(error), "creating the joining server's Redis user failed; will retry");
  });
}

/** Throws if this server cannot join, for example because of its version. Returns the public key of the joining server. */
function refuseMisfit(context: MembershipContext, body: JoinBody, peer: VerifiedPeer): string {
  const ownVersion = context.own.version;
  const ownMajor = majorVersionOf(context.database.view().versionNum);
  const theirMajor = majorVersionOf(body.postgres_version_num);
  if (peer.serverId !== body.server_id)
    throw new Fault('BAD_TOKEN', 'The token names another server than the request.');
  if (body.server_id === context.nodeFile.get().server_id) {
    throw new Fault('SAME_SERVER', 'The address leads back to this same server; give the address of the other one.');
  }
  if (!areCompatible(body.version, ownVersion)) {
    throw new Fault(
      'VERSION_MISMATCH',
      `Main runs panel version ${ownVersion}, the joining server ${body.version}; update the older one first.`,
    );
  }
  if (theirMajor !== ownMajor) {
    throw new Fault(
      'POSTGRES_MISMATCH',
      `Main runs PostgreSQL ${String(ownMajor)}, the joining server ${String(theirMajor)}; they must be the same.`,
    );
  }
  if (body.public_key === undefined) {
    throw new Fault('VERSION_MISMATCH', 'The joining server runs a panel that has no key of its own; update it first.');
  }
  return body.public_key;
}

/**
 * Returns the row of the joining server in the table of nodes. Creates this row if the server has never joined, or was
 * removed. Makes new logins in both cases.
 */
async function insertOrFindNode(
  context: MembershipContext,
  body: JoinBody,
  publicKey: string,
): Promise<{ row: ClusterNodeRow; logins: MemberLogins }> {
  const place = {
    display_name: body.display_name,
    address: body.address,
    api_url: body.api_url,
    postgres_port: body.postgres_port,
    redis_port: body.redis_port,
    version: body.version,
  };
  return context.rows.transaction(async (rows) => {
    const nodes = await rows.listNodes();
    const known = nodes.find((node) => node.server_id === body.server_id && node.removed_at === null);
    // A server that replaces a lost one may have its name: the lost one is silent, or had the same address.
    const others = nodes.filter((node) => node.status !== 'offline' && node.api_url !== body.api_url);
    requireFreeName(others, known?.id ?? null, body.display_name);
    if (known !== undefined) await rows.patchNode(known.id, place);
    const row = known === undefined ? await insertNode(context, rows, body, place) : { ...known, ...place };
    const logins = makeLogins(row.id, 'a');
    // Lock the logins that this server got in an earlier join.
    await closeMember(rows, row.id);
    await openMember(rows, { nodeId: row.id, publicKey, logins });
    return { row, logins };
  });
}

async function insertNode(
  context: MembershipContext,
  rows: ClusterRows,
  body: JoinBody,
  place: Pick<NewNode, 'display_name' | 'address' | 'api_url' | 'postgres_port' | 'redis_port' | 'version'>,
): Promise<ClusterNodeRow> {
  const row = await rows.insertNode({
    ...place,
    role: 'secondary',
    server_id: body.server_id,
    status: 'joining',
    cpu_percent: null,
    memory_percent: null,
    disk_percent: null,
    subscriber_count: null,
    replication_lag_seconds: null,
    replication_lag_bytes: null,
  });
  await rows.patchNode(row.id, { slot_name: slotNameOf(row.id) });
  const message = say('"{name}" ({address}) joined.', { name: body.display_name, address: body.address });
  await rows.appendEvents([
    makeEvent(context, { type: 'node_joined', message, actor: body.display_name, nodeId: row.id }),
  ]);
  return { ...row, slot_name: slotNameOf(row.id) };
}

/**
 * Takes the arbiter's lease, if main does not have it yet. Call this before main lists the joining server: as soon as a
 * second server is listed, main may write only with a lease.
 *
 * @throws Fault ARBITER_AWAY or LEASE_HELD: then the join fails.
 */
async function holdLease(context: MembershipContext, decidedOn: ArbiterView | null): Promise<void> {
  const { lease } = context.memory;
  if (decidedOn === null || (lease !== null && !lease.lost)) return;
  // If the join fails from here on, rule 47 stops the guard again.
  await takeLease(context, null, { decidedOn });
}

async function grantFor(
  context: MembershipContext,
  { row, slotName, logins }: { row: ClusterNodeRow; slotName: string; logins: MemberLogins },
): Promise<JoinGrant> {
  const file = context.nodeFile.get();
  const membership = requireMembership(file);
  const rotation = currentRotationGrant(file);
  if (rotation === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  return {
    cluster_id: membership.cluster_id,
    node_id: row.id,
    main_node_id: membership.node_id,
    slot_name: slotName,
    term: membership.term,
    credentials: logins,
    rotation,
    settings: settingsForPeers(membership.settings),
    tls_off_reason: membership.tls_off_reason,
    peers: membership.peers,
    promotions: ownPromotions(context),
    database_bytes: await context.replication.databaseBytes(),
  };
}
