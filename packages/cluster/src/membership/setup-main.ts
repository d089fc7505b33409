/** Makes a standalone server the main server of a new cluster (docs/joining.md#configure-main). */
import { randomBytes } from 'node:crypto';
import { isIP } from 'node:net';
import type { SetupMainBody, SetupMainReply } from '@proxpanel/contracts/cluster/membership';
import type { MemberLogins } from '@proxpanel/contracts/cluster/member-keys';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { MembershipContext } from './context.ts';
import { dropSlotsOfFormerMembers, formerMembersAsRemoved } from './end-copies.ts';
import { chooseFirstTls, offerFirstTls, type FirstTls } from './first-tls.ts';
import { restoredSettings } from './restored-settings.ts';
import { refuseHarmfulSettings } from '../observing/recovery-settings.ts';
import { withNewCluster, withNewClusterUndone } from '../state/begin-and-end.ts';
import { copyMemberRows, openMember, makeLogins } from '../state/member-keys.ts';
import { initialChangeState, requireMembership } from '../state/membership.ts';
import { newSecrets } from '../ports/cluster-secrets.ts';
import type { Membership } from '../ports/node-file.ts';
import type { ClusterRows } from '../ports/ports.ts';
import { apiUrlAt, usualName } from '../ports/own-server.ts';
import { isRestored } from '../ports/restored-server.ts';
import { endRestoredBackups } from '../state/record-backup.ts';
import { makeEvent } from '../state/record-event.ts';
import { fingerprintOf } from '../state/shared-values.ts';

/** The first term is 1, because 0 is the term of a server that has never known a main. */
const FIRST_TERM = 1;
const HBA_LINE = 'host replication +replicator <secondary_ip>/32 scram-sha-256';

/**
 * Makes this server the main of a new cluster. If a step fails, the server stays standalone.
 *
 * @throws Fault ALREADY_CONFIGURED if this server already belongs to a cluster; READ_ONLY or DATABASE_DOWN if the database
 * does not accept writes; PREFLIGHT_FAILED if DATABASE_URL names no superuser, or if a setting would break a standby.
 */
export async function setupMain(
  context: MembershipContext,
  body: SetupMainBody,
  actor: string,
): Promise<SetupMainReply> {
  return context.lock.run(say('the set-up of a main server'), async () => {
    if (context.nodeFile.get().membership?.is_active === true) {
      throw new Fault('ALREADY_CONFIGURED', 'This server already belongs to a cluster.');
    }
    const view = await context.database.look();
    if (view.state === 'recovery')
      throw new Fault('READ_ONLY', 'This database is in recovery; only a writable one can become main.');
    if (view.state !== 'writable') throw new Fault('DATABASE_DOWN', `The database is not available: ${view.sentence}`);
    if (view.isSuperuser !== true) {
      throw new Fault(
        'PREFLIGHT_FAILED',
        'DATABASE_URL must name a superuser: replication cannot be set up without one.',
      );
    }
    // `applyMainSettings` turns hot_standby on.
    refuseHarmfulSettings((await context.replication.recoverySettings()).filter(({ name }) => name !== 'hot_standby'));
    const pending = await context.replication.applyMainSettings({ walTimeoutMs: context.own.walTimeoutMs });
    await context.replication.ensureReplicatorRole(null);
    const advice = await networkAdvice(context);
    const firstTls = await chooseFirstTls(context, body.tls ?? context.own.wantedTls);
    const formerLogins = await dropSlotsOfFormerMembers(context);
    await offerFirstTls(context, await writeCluster(context, body, actor, { formerLogins, firstTls }));
    const membership = requireMembership(context.nodeFile.get());
    await context.replication.endSessionsOf(formerLogins);
    await copyMemberRows(context);
    // If Redis does not answer, the panel tries again regularly. The page shows the fault until the login works.
    await context.redis.ensureReplicationUsers().catch((error: unknown) => {
      context.log.warn(errorFields(error), 'creating the Redis replication user failed; will retry');
    });
    context.log.info({ line: HBA_LINE }, 'each secondary needs this line in pg_hba.conf; its join adds it');
    return {
      cluster_id: membership.cluster_id,
      cluster_secret: membership.secret,
      secret_fingerprint: fingerprintOf(membership.secret),
      node_id: membership.node_id,
      role: 'main',
      hba_line: HBA_LINE,
      pending_restart: pending,
      restart_command: pending.length === 0 ? null : context.own.commands.restart_postgres,
      advice,
      tls: membership.settings.tls,
      tls_off_reason: membership.tls_off_reason,
    };
  });
}

interface ClusterPlan {
  readonly clusterId: string;
  readonly secret: string;
  readonly displayName: string;
  readonly address: string;
  readonly actor: string;
  readonly settings: ClusterSettings;
  readonly tlsOffReason: Sentence | undefined;
}

/** Writes the cluster's rows and node.json. If one of the two writes fails, undoes the other. */
async function writeCluster(
  context: MembershipContext,
  body: SetupMainBody,
  actor: string,
  { formerLogins, firstTls }: { readonly formerLogins: readonly string[]; readonly firstTls: FirstTls },
): Promise<Membership> {
  const before = context.nodeFile.get();
  const address = body.address === undefined ? (before.address ?? context.own.address) : checkedHost(body.address);
  const settings = isRestored(before)
    ? restoredSettings((await context.rows.readConfig())?.settings ?? {}, context.own.initialSettings)
    : context.own.initialSettings;
  const plan: ClusterPlan = {
    clusterId: context.random.uuid(),
    secret: randomBytes(32).toString('hex'),
    displayName: body.display_name ?? usualName(context.own, address),
    address,
    actor,
    settings: { ...settings, tls: firstTls.tls },
    tlsOffReason: firstTls.offReason,
  };
  let written = false;
  try {
    return await context.rows.transaction(async (rows) => {
      await rows.lockLogins(formerLogins);
      const nodeId = await writeRows(context, rows, plan, before.server_id);
      await endRestoredBackups({ clock: context.clock, random: context.random, rows }, before, plan.displayName, actor);
      await rows.moveHeartbeatUrl(before.membership?.cluster_id ?? null, plan.clusterId);
      const logins = makeLogins(nodeId, 'a');
      await openMember(rows, { nodeId, publicKey: before.member_keys.public_key, logins });
      const removed = formerMembersAsRemoved(before.membership, nodeId, context.clock.nowMs());
      const membership = newMembership(plan, { nodeId, logins, removed });
      // Write node.json inside the transaction. If the rows were written and node.json was not, nobody would know the secret
      // of the cluster.
      await context.nodeFile.update((file) =>
        withNewCluster(file, membership, { logins, address: plan.address, own: context.own }),
      );
      written = true;
      return membership;
    });
  } catch (error) {
    if (written) await context.nodeFile.update((file) => withNewClusterUndone(file, before));
    throw error;
  }
}

/**
 * Checks the address. Other servers use it for PostgreSQL, Redis and the API, so it must not contain a port or "http://".
 */
export function checkedHost(address: string): string {
  if (isIP(address) !== 0 || /^[a-z\d]([a-z\d.-]*[a-z\d])?$/i.test(address)) return address;
  throw new Fault('INVALID_REQUEST', 'The address must be a host name or an IP address, without a port or http://.', {
    field: 'address',
  });
}

async function writeRows(
  context: MembershipContext,
  rows: ClusterRows,
  plan: ClusterPlan,
  serverId: string,
): Promise<number> {
  const { own } = context;
  await rows.clearCluster();
  const node = await rows.insertNode({
    display_name: plan.displayName,
    role: 'main',
    server_id: serverId,
    status: 'online',
    address: plan.address,
    api_url: apiUrlAt(own, plan.address),
    postgres_port: own.postgresPort,
    redis_port: own.redisPort,
    version: own.version,
    cpu_percent: null,
    memory_percent: null,
    disk_percent: null,
    subscriber_count: null,
    replication_lag_seconds: null,
    replication_lag_bytes: null,
  });
  await rows.writeConfig({
    cluster_id: plan.clusterId,
    role: 'main',
    node_id: node.id,
    is_active: true,
    term: FIRST_TERM,
    secret_fingerprint: fingerprintOf(plan.secret),
    settings: plan.settings,
  });
  const { actor } = plan;
  const message = say('{actor} configured "{name}" as the main server.', { actor, name: plan.displayName });
  await rows.appendEvents([makeEvent(context, { type: 'main_configured', message, actor, nodeId: node.id })]);
  return node.id;
}

function newMembership(
  plan: ClusterPlan,
  made: {
    readonly nodeId: number;
    readonly logins: MemberLogins;
    readonly removed: Membership['removed_nodes'];
  },
): Membership {
  const { nodeId, logins, removed } = made;
  return {
    cluster_id: plan.clusterId,
    node_id: nodeId,
    display_name: plan.displayName,
    is_active: true,
    ...newSecrets(plan.secret),
    removed_nodes: removed,
    term: FIRST_TERM,
    main_node_id: nodeId,
    peers: [],
    slot_name: null,
    settings: plan.settings,
    tls_off_reason: plan.tlsOffReason,
    replication: logins.replication,
    redis_replication: logins.redis_replication,
    promotions: [],
    ...initialChangeState,
  };
}

/**
 * Checks whether a secondary can reach PostgreSQL and Redis on this server. Changes a setting if a reload is enough;
 * otherwise returns a sentence that tells the admin what to change.
 */
async function networkAdvice(context: MembershipContext): Promise<string[]> {
  const advice: string[] = [];
  if (!(await context.replication.listensBeyondLoopback())) {
    advice.push(
      "PostgreSQL listens on this machine alone: set listen_addresses = '*' in postgresql.conf and restart it, or the secondary cannot reach it.",
    );
  }
  const redisAdvice = (await context.redis.listensBeyondLoopback()) ? null : await context.redis.openToReplicas();
  if (redisAdvice !== null) advice.push(redisAdvice);
  return advice;
}
