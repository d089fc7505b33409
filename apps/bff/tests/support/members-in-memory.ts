/**
 * Servers of one cluster in memory. They call each other with the real tokens, and each has a copy of main's rows. Each
 * server reaches the outside through its ports. After any number of calls a test can let all further ones fail, as if the
 * machine had died.
 */
import type { RotationRow, MemberRow } from '@proxpanel/cluster/ports/member-ports';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { memoryNodeFile } from '@proxpanel/adapters/postgres/testing/test-database';
import { membershipOf, newSecret, peerOf, recordingLog } from '@proxpanel/cluster/testing/node-file';
import { createPeerAuth } from '@proxpanel/adapters/peer/peer-auth';
import { createPeerClient } from '@proxpanel/adapters/peer/peer-client';
import type { PeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { createSeal } from '@proxpanel/adapters/peer/seal';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { Fault } from '@proxpanel/contracts/fault';
import {
  VerificationFault,
  type PeerAuthPort,
  type PeerPort,
  type VerifiedPeer,
} from '@proxpanel/cluster/ports/peer-ports';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { createClusterMemory, type ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { requireMembership, withMain } from '@proxpanel/cluster/state/membership';
import type { ClusterRows, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { createOperationLock } from '@proxpanel/cluster/state/operation-lock';
import { withCurrentMemberList } from '@proxpanel/cluster/peers/hear-who-left';
import { switchSecret, takeRotation } from '@proxpanel/cluster/membership/rotation/take-rotation';
import { testClock, testRandom } from '@proxpanel/cluster/testing/test-clock';

interface Rows {
  nodes: ClusterNodeRow[];
  members: MemberRow[];
  rotation: RotationRow | null;
  locked: string[];
  events: ClusterEvent[];
}

const hello = 'farewell';
const urlOf = (id: number): string => `http://node-${String(id)}`;
const clusterId = 'a3f0c1de-0000-4000-8000-0000000000ff';

function rowsOf(store: { rows: Rows }, isWritable: () => boolean): ClusterContext['rows'] {
  const on = (state: Rows): ClusterRows =>
    ({
      readConfig: () => Promise.resolve({ cluster_id: clusterId }),
      patchConfig: () => Promise.resolve(),
      appendEvents: (events: ClusterEvent[]) => Promise.resolve(void (state.events = [...state.events, ...events])),
      listNodes: () => Promise.resolve(state.nodes),
      patchNode: (id: number, patch: object) => {
        state.nodes = state.nodes.map((node) => (node.id === id ? { ...node, ...patch } : node));
        return Promise.resolve();
      },
      listMembers: () => Promise.resolve(state.members),
      saveMember: (row: MemberRow) =>
        Promise.resolve(void (state.members = [...state.members.filter((one) => one.node_id !== row.node_id), row])),
      lockLogins: (users: string[]) => Promise.resolve(void (state.locked = [...state.locked, ...users])),
      newestRotation: () => Promise.resolve(state.rotation),
      saveRotation: (row: RotationRow) => Promise.resolve(void (state.rotation = row)),
    }) as unknown as ClusterRows;
  const reader = on(store.rows);
  const read = new Proxy(reader, { get: (_, name) => on(store.rows)[name as keyof ClusterRows] });
  return Object.assign(Object.create(read) as ClusterContext['rows'], {
    transaction: async (work: (rows: ClusterRows) => Promise<unknown>) => {
      if (!isWritable()) throw new Fault('READ_ONLY', 'This copy is read-only.');
      const next = structuredClone(store.rows);
      const result = await work(on(next));
      store.rows = next;
      return result;
    },
  });
}

/** Lets `callsLeft` more calls through. Every later call fails, as on a dead machine. */
function dying<Port extends object>(port: Port, machine: { callsLeft: number }): Port {
  return new Proxy(port, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof value !== 'function' || name === 'get') return value;
      return (...given: unknown[]) => {
        machine.callsLeft -= 1;
        if (machine.callsLeft < 0) return Promise.reject(new Fault('SHUTTING_DOWN', 'The machine is dead.'));
        return Reflect.apply(value, target, given) as unknown;
      };
    },
  });
}

export type Member = Awaited<ReturnType<typeof makeMembers>>[number];

/** Creates the members of a cluster. Node 1 is main, and all members have announced their public keys. */
export async function makeMembers(count: number) {
  const ids = Array.from({ length: count }, (_, index) => index + 1);
  const keys = ids.map(() => makeServerKeys());
  const peers = ids.map((id) => peerOf(id, { api_url: urlOf(id), public_key: keys[id - 1]?.public_key ?? '' }));
  const secret = newSecret();
  const rows: Rows = {
    nodes: ids.map((id) => ({ ...peerOf(id), id, removed_at: null, slot_name: null }) as unknown as ClusterNodeRow),
    members: ids.map((id) => ({
      node_id: id,
      public_key: keys[id - 1]?.public_key ?? null,
      redis_users: { [`proxpanel_replica_${String(id)}_a`]: 'x' },
      is_settled: true,
    })),
    rotation: null,
    locked: [],
    events: [],
  };
  const servers = new Map<string, Answer>();
  const http: PeerHttp = {
    clock: testClock(),
    request: (request) => {
      const server = servers.get(request.apiUrl);
      if (server === undefined) return Promise.reject(new Fault('MAIN_UNREACHABLE', `${request.apiUrl} is away.`));
      return server(request);
    },
    close: () => Promise.resolve(),
  };
  return ids.map((id) => {
    const membership = membershipOf({
      cluster_id: clusterId,
      node_id: id,
      peers,
      secret,
    });
    const nodeFile = memoryNodeFile({ membership, member_keys: keys[id - 1] ?? makeServerKeys() });
    return makeMember({ id, url: urlOf(id), nodeFile, rows: structuredClone(rows), http, servers });
  });
}

type Answer = PeerHttp['request'];

/** Answers a call as a real panel does: it checks the caller, and tells only what this caller may know. */
function answerWith(context: ClusterContext, auth: PeerAuthPort, url: string): Answer {
  const reply = async (peer: Pick<VerifiedPeer, 'jti' | 'secret'> | null, status: number, body: object) => {
    const text = JSON.stringify(body);
    const signature = peer === null ? undefined : await auth.signReply(peer, status, text);
    return { status, body: Buffer.from(text), roundTripMs: 1, header: () => signature };
  };
  return async ({ body: text = '', headers, method, path }) => {
    try {
      const token = headers?.['x-cluster-token'];
      const peer = await auth.verify({ token, method, path, body: Buffer.from(text), remoteAddress: url });
      if (path.endsWith('/rotation')) {
        await takeRotation(context, JSON.parse(String(text)) as Parameters<typeof takeRotation>[1], peer);
      }
      return await reply(peer, 200, { ok: true });
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      const { nonce } = error.details;
      const said = { error: error.message, code: error.code, ...(nonce === undefined ? {} : { nonce }) };
      return reply(error instanceof VerificationFault ? error.replyWith : null, error.status, said);
    }
  };
}

/** Returns the sentence with which the other server refuses a call from this one; null: it accepts the call. */
async function refusalOf(asked: {
  readonly file: NodeFile;
  readonly id: number;
  readonly other: number;
  readonly as: Partial<{ issuer: string; secret: string }>;
  readonly client: PeerPort;
}): Promise<string | null> {
  const { file, id, other, as, client } = asked;
  const { secret, next_secret: nextSecret, cluster_id: clusterId } = requireMembership(file);
  const target = {
    apiUrl: urlOf(other),
    nodeId: other,
    clusterId,
    issuer: as.issuer ?? `node:${String(id)}`,
    ...(as.secret === undefined ? { secret, nextSecret } : { secret: as.secret }),
  };
  try {
    await client.call(hello, target, { node_id: id }, { timeoutMs: 1_000 });
    return null;
  } catch (error) {
    return error instanceof Fault ? `${error.code}: ${error.message}` : String(error);
  }
}

async function changeKey(nodeFile: NodeFilePort, of: number, key: string | undefined): Promise<void> {
  await nodeFile.update((file) => {
    if (file.membership === null) return file;
    const peers = file.membership.peers.map(({ public_key: known, ...peer }) => {
      const next = peer.node_id === of ? key : known;
      return next === undefined ? peer : { ...peer, public_key: next };
    });
    return { ...file, membership: { ...file.membership, peers } };
  });
}

function makeMember(parts: {
  id: number;
  url: string;
  nodeFile: NodeFilePort;
  rows: Rows;
  http: PeerHttp;
  servers: Map<string, Answer>;
}) {
  const { id, url, nodeFile, http, servers } = parts;
  /** `isShut`: this server's PostgreSQL came up read-only, like that of a main that died. */
  const store = { rows: parts.rows, isShut: false };
  const machine = { callsLeft: Infinity };
  const log = recordingLog();
  const clock = testClock({ nowMs: () => Date.now(), bootSeconds: () => performance.now() / 1_000 });
  const isMain = (): boolean => nodeFile.get().membership?.main_node_id === id && !store.isShut;
  const onNextSecret = (): Promise<void> => switchSecret({ nodeFile });
  const client = createPeerClient({ http, clock, random: testRandom, log, startId: 'this start', onNextSecret });
  const context = {
    log,
    clock,
    random: testRandom,
    ending: new AbortController().signal,
    seal: createSeal(),
    memory: createClusterMemory(),
    lock: createOperationLock(),
    nodeFile: dying(nodeFile, machine),
    rows: dying(rowsOf(store, isMain), machine),
    peers: dying(client, machine),
    arbiter: { configured: false },
    own: { databaseName: 'proxpanel' },
    database: { view: () => ({ state: isMain() ? 'writable' : 'recovery' }) },
    replication: dying(
      { dropSlot: async () => {}, endSessionsOf: async () => {}, writeHbaBlock: async () => {} },
      machine,
    ),
    redis: dying({ ensureReplicationUsers: async () => {} }, machine),
  } as unknown as ClusterContext;
  const auth = withCurrentMemberList(createPeerAuth({ nodeFile, clock, log, onNextSecret }), context);
  const answer = answerWith(context, auth, url);
  servers.set(url, answer);
  return {
    id,
    context,
    machine,
    store,
    membership: () => requireMembership(nodeFile.get()),
    file: () => nodeFile.get(),
    refusalBy: (other: { readonly id: number }, as: Partial<{ issuer: string; secret: string }> = {}) =>
      refusalOf({ file: nodeFile.get(), id, other: other.id, as, client }),
    /** `undefined`: the member has no key, as in a former version. */
    changeKeyOf: async (other: number, key: string | undefined) => {
      const members = store.rows.members.map((row) =>
        row.node_id === other ? { ...row, public_key: key ?? null } : row,
      );
      store.rows = { ...store.rows, members };
      await changeKey(nodeFile, other, key);
    },
    goAway: () => servers.delete(url),
    reconnect: () => servers.set(url, answer),
    becomeMain: () =>
      nodeFile.update((file) =>
        file.membership === null
          ? file
          : { ...file, membership: withMain(file.membership, id, file.membership.term + 1) },
      ),
    follow: (main: number, term: number) =>
      nodeFile.update((file) =>
        file.membership === null ? file : { ...file, membership: withMain(file.membership, main, term) },
      ),
  };
}
