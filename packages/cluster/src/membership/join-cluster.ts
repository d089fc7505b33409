/**
 * This server joins the cluster of a main. It runs the checks, gets its logins from main, writes node.json, writes the join
 * script, and connects Redis to main (docs/joining.md#join). An admin may repeat a join that has not ended.
 */
import { joinGrantSchema, type JoinGrant } from '@proxpanel/contracts/cluster/member-keys';
import type {
  SetupSecondaryBody,
  SetupSecondaryReply,
  TestConnectionReply,
} from '@proxpanel/contracts/cluster/membership';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { makeServerKeys, type ServerKeys } from '../ports/server-keys.ts';
import type { MembershipContext } from './context.ts';
import { makeSetupScript } from '../scripts/make-script.ts';
import { withClusterJoined } from '../state/begin-and-end.ts';
import { initialChangeState, mainPeer } from '../state/membership.ts';
import { newSecrets } from '../ports/cluster-secrets.ts';
import type { Membership } from '../ports/node-file.ts';
import { apiUrlAt, usualName } from '../ports/own-server.ts';
import { followMainRedis } from '../peers/follow-main-redis.ts';
import { refuseWhileScriptRuns, startScript } from '../scripts/join-script.ts';
import { testConnection } from './test-connection.ts';

/**
 * Time limit for main's answer to the join. Before main answers, it creates a slot and measures its database. On a busy disk
 * this may take some seconds.
 */
const JOIN_TIMEOUT_MS = 15_000;

export async function joinCluster(context: MembershipContext, body: SetupSecondaryBody): Promise<SetupSecondaryReply> {
  return context.lock.run(say('a join'), async () => {
    refuseIfJoined(context);
    refuseWhileScriptRuns(context);
    const test = await testConnection(context, body);
    if (test.fault !== null || test.apiUrl === null || test.preflight === null) {
      throw test.fault ?? new Fault('PREFLIGHT_FAILED', 'A check did not pass.');
    }
    const host = new URL(test.apiUrl);
    const local = await context.peers.localAddressTowards(host.hostname, test.preflight.postgres_port);
    const joining = { local, keys: makeServerKeys() };
    const grant = await askToJoin(context, body, test.apiUrl, joining);
    await saveGrant(context, body, grant, joining);
    // Write the join script before Redis is connected, because the page cannot show its next step without the script.
    const reply = { ...(await makeSetupScript(context, grant.database_bytes)), ...tlsWarningIn(test.reply) };
    // If Redis does not answer, the panel tries again regularly. The page shows the fault until Redis follows main.
    await followMainRedis(context).catch((error: unknown) => {
      context.log.warn(errorFields(error), 'starting Redis replication from main failed; will retry');
    });
    if (context.own.runScripts && body.run_script !== false) startScript(context, reply.script_path);
    return context.arbiter.configured ? reply : { ...reply, missing_arbiter_host: test.preflight.arbiter_host };
  });
}

/** For a caller that joins without a test. The check of the database's port warns of nothing else. */
function tlsWarningIn({ checks }: TestConnectionReply): Pick<SetupSecondaryReply, 'tls_warning'> {
  const check = checks.find(({ name, warning }) => name === 'database_port' && warning);
  return check === undefined ? {} : { tls_warning: [check.detail, check.fix].join(' ') };
}

function refuseIfJoined(context: MembershipContext): void {
  const { membership, join_script: script } = context.nodeFile.get();
  if (membership?.is_active !== true) return;
  if (membership.main_node_id === membership.node_id) {
    throw new Fault('ALREADY_CONFIGURED', 'This server is a main server; disband its cluster before joining another.');
  }
  // An admin may repeat a join whose script has not ended yet: main gives the same node id and slot again.
  if (script === null || script.finished) {
    const main = mainPeer(membership);
    throw new Fault(
      'ALREADY_JOINED',
      `This server has already joined "${main?.display_name ?? 'a main server'}"; leave that cluster first.`,
    );
  }
}

interface Joining {
  /** This server's own address in its connection to main. */
  readonly local: string | null;
  /**
   * New keys, which this server uses as a member. With its present keys it has signed the sessions of its own accounts. If
   * main got the present public key, main would accept these sessions.
   */
  readonly keys: ServerKeys;
}

async function askToJoin(
  context: MembershipContext,
  body: SetupSecondaryBody,
  apiUrl: string,
  { local, keys }: Joining,
): Promise<JoinGrant> {
  const file = context.nodeFile.get();
  const versionNum = context.database.view().versionNum;
  if (versionNum === null)
    throw new Fault('DATABASE_DOWN', "This server's own PostgreSQL does not answer; start it first.");
  const target = {
    apiUrl,
    nodeId: null,
    clusterId: null,
    secret: body.cluster_secret,
    issuer: `server:${file.server_id}`,
  };
  const address = file.address ?? context.own.address;
  const ask = (name: string) =>
    context.peers.call(
      'join',
      target,
      {
        server_id: file.server_id,
        public_key: keys.public_key,
        display_name: name,
        address,
        api_url: apiUrlAt(context.own, address),
        postgres_port: context.own.postgresPort,
        redis_port: context.own.redisPort,
        version: context.own.version,
        postgres_version_num: versionNum,
      },
      { timeoutMs: JOIN_TIMEOUT_MS },
    );
  const place = local ?? address;
  const names = body.display_name === undefined ? [usualName(context.own, place), place] : [body.display_name];
  const { body: reply } = await underFreeName(names, ask);
  const opened = joinGrantSchema.safeParse(await context.seal.open('logins', keys, reply.by, reply.sealed));
  if (!opened.success)
    throw new Fault('BAD_REPLY', 'Main answered the join with something this version does not understand.');
  return opened.data;
}

/** Asks main with the first name. If another server has it, asks with the next one: both hosts may be called "debian". */
export async function underFreeName<Reply>(
  [name = '', ...others]: readonly string[],
  ask: (name: string) => Promise<Reply>,
): Promise<Reply> {
  try {
    return await ask(name);
  } catch (error) {
    if (others.length === 0 || !(error instanceof Fault) || error.code !== 'DUPLICATE') throw error;
    return underFreeName(others, ask);
  }
}

async function saveGrant(
  context: MembershipContext,
  body: SetupSecondaryBody,
  grant: JoinGrant,
  { local, keys }: Joining,
): Promise<void> {
  const displayName =
    grant.peers.find((peer) => peer.node_id === grant.node_id)?.display_name ??
    body.display_name ??
    usualName(context.own, local ?? context.own.address);
  // Main may be replacing the cluster secret at this moment, and the admin may have typed the new secret already. So take
  // the old and the new secret from main's reply.
  const isSwitched = grant.rotation.from.cluster_secret === grant.rotation.to.cluster_secret;
  const membership: Membership = {
    cluster_id: grant.cluster_id,
    node_id: grant.node_id,
    display_name: displayName,
    is_active: true,
    ...newSecrets(grant.rotation.from.cluster_secret, grant.rotation),
    next_secret: isSwitched ? null : grant.rotation.to.cluster_secret,
    term: grant.term,
    main_node_id: grant.main_node_id,
    peers: grant.peers,
    slot_name: grant.slot_name,
    settings: grant.settings,
    tls_off_reason: grant.tls_off_reason,
    replication: grant.credentials.replication,
    redis_replication: grant.credentials.redis_replication,
    promotions: grant.promotions,
    ...initialChangeState,
    awaits_copy: true,
  };
  await context.nodeFile.update((file) =>
    withClusterJoined(file, membership, { logins: grant.credentials, keys, nowMs: context.clock.nowMs() }),
  );
}
