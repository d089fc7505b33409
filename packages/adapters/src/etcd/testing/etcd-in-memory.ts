/**
 * An etcd in memory: keys, leases, transactions and logins, as etcd's JSON API has them. For tests of what this adapter does
 * when answers are lost, refused or late. The tests on a real etcd show that etcd does the same.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { EtcdReply, EtcdRequest } from '../etcd-http.ts';

interface Kept {
  readonly value: string;
  readonly lease: string;
  readonly revision: number;
}

interface Range {
  readonly key: string;
  readonly range_end?: string;
}

interface Put {
  readonly key: string;
  readonly value: string;
  readonly lease?: string;
}

interface Compare extends Range {
  readonly target: 'MOD' | 'VALUE' | 'VERSION' | 'LEASE';
  readonly result: 'EQUAL' | 'LESS' | 'GREATER';
  readonly mod_revision?: string;
  readonly value?: string;
  readonly lease?: string;
}

interface Operation {
  readonly request_put?: Put;
  readonly request_range?: Range;
  readonly request_delete_range?: Range;
}

interface Body extends Put, Range {
  readonly ID: string;
  readonly TTL: string;
  readonly revision: string;
  readonly compare: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly Operation[];
}

/** What etcd says when it refuses a call. */
export class Refused extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

const textOf = (base64: string): string => Buffer.from(base64, 'base64').toString();

/** Creates the keys and the leases. `state.revision` is the revision of the next write. */
function keysInMemory(state: { readonly revision: number }) {
  const keys = new Map<string, Kept>();
  const leases = new Map<string, number>();
  const inRange = ({ key, range_end: end }: Range) =>
    [...keys.entries()].filter(([name]) =>
      end === undefined ? name === textOf(key) : name >= textOf(key) && name < textOf(end),
    );
  const read = (range: Range) => ({
    kvs: inRange(range).map(([key, { value, lease, revision }]) => ({
      key: Buffer.from(key).toString('base64'),
      value,
      mod_revision: String(revision),
      ...(lease === '0' ? {} : { lease }),
    })),
  });
  const put = ({ key, value, lease = '0' }: Put): void => {
    if (lease !== '0' && !leases.has(lease)) throw new Refused(5, 'etcdserver: requested lease not found');
    keys.set(textOf(key), { value, lease, revision: state.revision });
  };
  const carryOut = ({ request_put: write, request_range: look, request_delete_range: remove }: Operation): object => {
    if (write !== undefined) put(write);
    if (remove !== undefined) for (const [key] of inRange(remove)) keys.delete(key);
    return look === undefined ? {} : { response_range: read(look) };
  };
  const isTrue = ({ key, target, ...wanted }: Compare): boolean => {
    const kept = keys.get(textOf(key));
    if (wanted.result === 'LESS') return (kept?.revision ?? 0) < Number(wanted.mod_revision);
    if (target === 'MOD') return String(kept?.revision ?? 0) === wanted.mod_revision;
    if (target === 'VERSION') return kept !== undefined;
    return target === 'LEASE' ? kept?.lease === wanted.lease : kept?.value === wanted.value;
  };
  /** Ends a lease, as time does. */
  const expire = (leaseId: string): void => {
    leases.delete(leaseId);
    for (const [key, { lease }] of keys) if (lease === leaseId) keys.delete(key);
  };
  return { keys, leases, read, put, carryOut, isTrue, expire };
}

/** `before` runs before each call, and may throw. `after` runs when etcd has carried the call out, and may lose its answer. */
export function etcdInMemory() {
  const nothing = (_path: string, _url: string): void | Promise<void> => undefined;
  const state = {
    revision: 1,
    compactedAt: 0,
    clusterId: '77',
    calls: [] as string[],
    /** The login token that etcd accepts; null: it asks for no login. */
    token: null as string | null,
    password: 'right',
    before: nothing,
    after: nothing,
  };
  const { read, put, carryOut, isTrue, ...kept } = keysInMemory(state);
  const etcd = Object.assign(state, kept);
  const { leases } = kept;
  const answers: Record<string, (body: Body) => object> = {
    '/v3/kv/range': read,
    '/v3/kv/put': (body) => ((etcd.revision += 1), put(body), {}),
    '/v3/kv/deleterange': (body) => carryOut({ request_delete_range: body }),
    '/v3/kv/compaction': (body) => ((etcd.compactedAt = Number(body.revision)), {}),
    '/v3/kv/txn': ({ compare, success, failure }) => {
      const written = success.map(({ request_put: write }) => write?.key);
      if (success.some(({ request_delete_range: gone }) => gone && written.includes(gone.key))) {
        throw new Refused(3, 'etcdserver: duplicate key given in txn request');
      }
      const succeeded = compare.every(isTrue);
      if (succeeded) etcd.revision += 1;
      const responses = (succeeded ? success : failure).map(carryOut);
      return succeeded ? { succeeded, responses } : { responses };
    },
    '/v3/lease/grant': ({ ID, TTL }) => {
      if (leases.has(ID)) throw new Refused(9, 'etcdserver: lease already exists');
      leases.set(ID, Number(TTL));
      return { ID, TTL };
    },
    '/v3/lease/keepalive': ({ ID }) => ({ result: leases.has(ID) ? { ID, TTL: String(leases.get(ID)) } : { ID } }),
    '/v3/lease/revoke': ({ ID }) => {
      if (!leases.has(ID)) throw new Refused(5, 'etcdserver: requested lease not found');
      etcd.expire(ID);
      return {};
    },
  };
  const answer = (path: string, body: object, token: string | null): object => {
    if (path === '/v3/auth/authenticate') {
      if ((body as { password: string }).password !== etcd.password) {
        throw new Refused(3, 'etcdserver: authentication failed, invalid user ID or password');
      }
      return { token: etcd.token };
    }
    if (etcd.token !== null && token === null) throw new Refused(3, 'etcdserver: user name is empty');
    if (etcd.token !== token) throw new Refused(16, 'etcdserver: invalid auth token');
    return answers[path]?.(body as Body) ?? { error: 'Not Found', code: 5 };
  };
  const post = async ({ url, path, body, token }: Request): Promise<EtcdReply> => {
    etcd.calls.push(path);
    try {
      await etcd.before(path, url);
      const reply = answer(path, body, token);
      await etcd.after(path, url);
      const header = { cluster_id: etcd.clusterId, revision: String(etcd.revision) };
      return { status: 200, text: JSON.stringify({ header, ...reply }) };
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      return { status: 400, text: JSON.stringify({ error: error.message, code: error.code }) };
    }
  };
  return Object.assign(etcd, { post });
}

/** Lets an etcd answer over HTTP, at an address of this machine. `watch` answers a watch. */
export async function serveEtcd(
  { post }: Pick<ReturnType<typeof etcdInMemory>, 'post'>,
  watch: (reply: ServerResponse) => void = () => undefined,
) {
  const answer = async (request: IncomingMessage, reply: ServerResponse): Promise<void> => {
    if (request.url === '/v3/watch') return watch(reply);
    const chunks: Buffer[] = [];
    for await (const chunk of request as AsyncIterable<Buffer>) chunks.push(chunk);
    const body = JSON.parse(Buffer.concat(chunks).toString()) as object;
    const { authorization: token = null } = request.headers;
    try {
      const { status, text } = await post({ url: '', path: request.url ?? '', body, token });
      reply.writeHead(status).end(text);
    } catch {
      // Its answer is lost.
      request.socket.destroy();
    }
  };
  const server = createServer((request, reply) => void answer(request, reply));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}

type Request = Pick<EtcdRequest, 'url' | 'path' | 'body' | 'token'>;
