/** What somebody can try with the complete node.json of a server that left the cluster. */
import { Socket, type NetConnectOpts } from 'node:net';
import { Redis } from 'ioredis';
import pg from 'pg';
import { expect } from 'vitest';
import { errorReplySchema } from '@proxpanel/contracts/fault';
import { joinGrantSchema } from '@proxpanel/contracts/cluster/member-keys';
import { sealedReplySchema, type HeartbeatBody, type Login, type Peer } from '@proxpanel/contracts/cluster/peer';
import { serverEndpoints } from '@proxpanel/contracts/api/endpoints/peers';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Membership, NodeFile } from '@proxpanel/cluster/ports/node-file';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { createSeal } from '@proxpanel/adapters/peer/seal';
import { readNodeFile } from './panel-status.ts';
import { sendSigned } from './signed-calls.ts';

type ServerEndpoint = Pick<(typeof serverEndpoints)[keyof typeof serverEndpoints], 'method' | 'path'>;

export function membershipIn(file: NodeFile): Membership {
  if (file.membership === null) throw new Error('the copied node.json belongs to no cluster');
  return file.membership;
}

/**
 * Counts the addresses that were used. A server slows an address down after five wrong secrets, so each call comes from a
 * new one. The tests need a refusal for another reason.
 */
let addresses = 0;
function foreignAddress(): string {
  addresses += 1;
  return `127.77.${String(Math.floor(addresses / 250))}.${String((addresses % 250) + 1)}`;
}

/**
 * Expects that the copied node.json opens none of the routes between servers. The calls come in the name of the removed
 * server, of each member, and of a non-member. They come from a member's address and from others. A caller in the name of a
 * member that is away may fetch the values that this member missed, but cannot decrypt them.
 */
export async function expectNoVoice(copy: NodeFile, server: TestServer): Promise<void> {
  const { peers, secret } = membershipIn(copy);
  const { node_id: nodeId, cluster_id: clusterId } = membershipIn(readNodeFile(server));
  const ask = async (issuer: string, endpoint: ServerEndpoint, localAddress: string, body: object = {}) => {
    const { method } = endpoint;
    const path = endpoint.path.replace(':sha256', '0'.repeat(64));
    const target = issuer.startsWith('node:') ? { clusterId, nodeId } : null;
    const call = { secret, issuer, target, method, path, localAddress, ...(method === 'GET' ? {} : { body }) };
    const reply = await sendSigned(server.panel(), call);
    const what = `${method} ${path} as ${issuer} from ${localAddress} to ${server.name}`;
    return { what, ...reply };
  };
  const { preflight, join, heartbeat, takeRotation, ...others } = serverEndpoints;
  for (const endpoint of [preflight, join]) {
    const { what, status } = await ask(`server:${crypto.randomUUID()}`, endpoint, foreignAddress());
    expect(status, what).toBe(403);
  }
  for (const peer of peers) {
    const issuer = `node:${String(peer.node_id)}`;
    const near = await ask(issuer, serverEndpoints.peerStatus, '127.0.0.1');
    // Earlier calls from the members' address may have used up its five wrong secrets. A server checks the secret first, and
    // slows down only a wrong one. So that is a refusal too (docs/safety.md#signatures).
    expect(errorReplySchema.parse(near.body).error, near.what).toMatch(refusalOfSecret);
    for (const endpoint of Object.values(others)) {
      const { what, status } = await ask(issuer, endpoint, foreignAddress());
      expect([403, 410], what).toContain(status);
    }
    const fetched = await ask(issuer, heartbeat, foreignAddress(), heartbeatOf(peer));
    if (fetched.status === 200) expect(await expectSealed(copy, JSON.stringify(fetched.body)), fetched.what).toBe(1);
    else expect([403, 410], fetched.what).toContain(fetched.status);
    const given = await ask(issuer, takeRotation, foreignAddress(), await forgedRotation(copy, peer.node_id, nodeId));
    expect([403, 410, 502], given.what).toContain(given.status);
  }
  const { term, rotation } = membershipIn(readNodeFile(server));
  expect(Math.max(term, rotation.term), 'nothing that it said counts').toBeLessThan(forgedTerm);
}

const refusalOfSecret = /^(cluster secret mismatch|Too many wrong cluster secrets|This server was removed)/;
const forgedTerm = 1_000_000;

function heartbeatOf({ node_id, server_id }: Peer): HeartbeatBody {
  const nothing = { cpu_percent: null, memory_percent: null, disk_percent: null, subscriber_count: null };
  const position = { receiver_streaming: null, receive_lsn: null, replay_lsn: null };
  return {
    node_id,
    server_id,
    term: forgedTerm,
    version: '1.0.0',
    database_state: 'recovery',
    cloning: false,
    ...nothing,
    ...position,
    replication_lag_seconds: null,
    replication_lag_bytes: null,
    hold: null,
    last_failover: null,
    journal: [],
    standing: 'following',
    peers_tag: null,
  };
}

/**
 * Returns a false rotation in the name of another member. It is sealed with the removed server's private key, the only one
 * that the copy holds.
 */
async function forgedRotation(copy: NodeFile, byNodeId: number, toNodeId: number) {
  const receiver = membershipIn(copy).peers.find((peer) => peer.node_id === toNodeId)?.public_key;
  if (copy.member_keys === null || receiver === undefined) throw new Error('it does not know the keys');
  const values = { cluster_secret: 'f'.repeat(64), session_signing_key: 'forged' };
  const id = { term: forgedTerm, number: 1, leaver_node_id: null, gone_node_ids: [] };
  const grant = { ...id, by_main: true, from: values, to: values };
  return { by_node_id: byNodeId, sealed: await createSeal().seal('rotation', copy.member_keys, receiver, grant) };
}

/** Expects that PostgreSQL and Redis refuse the copied logins, from this address and from another one. */
export async function expectNoLogin(copy: NodeFile, server: TestServer): Promise<void> {
  const { replication, redis_replication: redis } = membershipIn(copy);
  const logins = [replication, copy.cluster_database, copy.panel_database].filter((login) => login !== null);
  expect(logins).toHaveLength(3);
  for (const address of ['127.0.0.1', '127.0.0.9']) {
    for (const login of logins) {
      expect(await signIn(server, login, address), `${login.user} from ${address} to ${server.name}`).toMatch(/^28/);
    }
  }
  expect(await signInToRedis(server, redis)).toMatch(/WRONGPASS/);
}

/** Tries a login. Returns PostgreSQL's error code, or "in" if PostgreSQL accepts the login. */
export async function signIn(server: TestServer, login: Login, fromAddress = '127.0.0.1'): Promise<string> {
  const { host, port } = server.postgres;
  // With TLS on, pg_hba.conf refuses a connection in clear before it looks at the login.
  const [offered] = await server.postgres.query<{ ssl: string }>('SHOW ssl');
  const ssl = offered?.ssl === 'on' && { rejectUnauthorized: false };
  const client = new pg.Client({
    ...login,
    host,
    port,
    ssl,
    database: 'postgres',
    stream: () => socketFrom(fromAddress),
  });
  try {
    await client.connect();
    return 'in';
  } catch (error) {
    return (error as { code?: string }).code ?? String(error);
  } finally {
    await client.end();
  }
}

function socketFrom(localAddress: string): Socket {
  const socket = new Socket();
  const connect = socket.connect.bind(socket) as (options: NetConnectOpts) => Socket;
  socket.connect = ((port: number, host: string) => connect({ port, host, localAddress })) as typeof socket.connect;
  return socket;
}

async function signInToRedis(server: TestServer, { user, password }: Login): Promise<string> {
  const { host, port } = server.redis;
  const client = new Redis({
    host,
    port,
    username: user,
    password,
    lazyConnect: true,
    enableReadyCheck: false,
    disableClientInfo: true,
    protocol: 2,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
  });
  const refusals: string[] = [];
  client.on('error', (error: Error) => refusals.push(error.message));
  try {
    await client.connect();
    return String(await client.ping());
  } catch (error) {
    return [...refusals, String(error)].join('\n');
  } finally {
    client.disconnect();
  }
}

/**
 * Expects that the removed server's key opens none of the sealed texts in `heard`, the recorded traffic. Returns the number
 * of sealed texts.
 */
export async function expectSealed(copy: NodeFile, heard: string): Promise<number> {
  const seal = createSeal();
  const others = membershipIn(copy).peers.flatMap((peer) => peer.public_key ?? []);
  const sealed = new Set(heard.match(/eyJhbGciOiJkaXIi[\w-]*\.[\w-]*\.[\w-]+\.[\w-]+\.[\w-]+/g) ?? []);
  for (const text of sealed) {
    for (const key of others) {
      for (const purpose of ['logins', 'rotation'] as const) {
        await expect(seal.open(purpose, copy.member_keys, key, text)).rejects.toMatchObject({ code: 'BAD_REPLY' });
      }
    }
  }
  return sealed.size;
}

/** Joins as a server that exists on paper only: its node.json holds all that a member knows. */
export async function joinOnPaper(main: TestServer, secret: string): Promise<NodeFile> {
  const keys = makeServerKeys();
  const file = readNodeFile(main);
  const serverId = crypto.randomUUID();
  const [versions] = await main.postgres.query<{ version: string; postgres_version_num: number }>(
    "SELECT version, current_setting('server_version_num')::int AS postgres_version_num FROM cluster_nodes LIMIT 1",
  );
  const body = {
    server_id: serverId,
    public_key: keys.public_key,
    display_name: 'On paper',
    address: '127.0.0.1',
    api_url: 'http://127.0.0.1:1',
    postgres_port: 1,
    redis_port: 1,
    ...versions,
  };
  const { path } = serverEndpoints.join;
  const reply = await sendSigned(main.panel(), { secret, issuer: `server:${serverId}`, target: null, path, body });
  const { sealed, by } = sealedReplySchema.parse(reply.body);
  const grant = joinGrantSchema.parse(await createSeal().open('logins', keys, by, sealed));
  const { cluster_database, panel_database, ...credentials } = grant.credentials;
  const { node_id, peers } = grant;
  return {
    ...file,
    server_id: serverId,
    member_keys: keys,
    cluster_database,
    panel_database,
    membership: { ...membershipIn(file), ...credentials, node_id, peers },
  };
}
