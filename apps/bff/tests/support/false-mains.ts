/**
 * Addresses that an admin may type by mistake: a server that never answers, one that is no panel, and a main that no server
 * may join.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer as createHttpServer, type Server as HttpServer } from 'node:http';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import type { PreflightReply } from '@proxpanel/contracts/cluster/peer';
import { defaultPostgres } from '@proxpanel/testbed/postgres-programs';
import { readRequestClaims, REPLY_HEADER, signReplyTo, TOKEN_HEADER } from '@proxpanel/adapters/peer/cluster-token';

export interface FalseMain extends AsyncDisposable {
  /** Host and port, as `host:port`. */
  readonly address: string;
}

function addressOf(server: Server | HttpServer): string {
  return `127.0.0.1:${String((server.address() as AddressInfo).port)}`;
}

/**
 * Starts a server that accepts connections and sends nothing, like a server that hangs. Calls `onCall` for each connection.
 */
export async function startSilentServer(onCall: (socket: Socket) => void = () => undefined): Promise<FalseMain> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    // The caller gives up and breaks the connection. The tests expect that.
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
    onCall(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    address: addressOf(server),
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      server.close();
      await once(server, 'close');
    },
  };
}

/** Returns an address of this machine where nothing listens. */
export async function closedAddress(): Promise<string> {
  const server = createServer();
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = addressOf(server);
  server.close();
  await once(server, 'close');
  return address;
}

/** Starts a web server that is no panel. */
export async function startImpostor(): Promise<FalseMain> {
  const server = createHttpServer((_request, response) => {
    response.setHeader('content-type', 'text/html').end('<h1>It works!</h1>');
  });
  return listen(server);
}

/**
 * Starts a main whose preflight reply no real server of this machine could give: another PostgreSQL version, or another
 * time. It knows the secret and signs its replies as a main does.
 */
export async function startFalseMain(secret: string, preflight: () => PreflightReply): Promise<FalseMain> {
  const server = createHttpServer((request, response) => {
    const answer = async (): Promise<void> => {
      await text(request);
      response.setHeader('content-type', 'application/json');
      if (request.url === '/health') {
        response.end(JSON.stringify({ status: 'ok', role: 'main', version: preflight().version }));
        return;
      }
      const { jti } = readRequestClaims(String(request.headers[TOKEN_HEADER]));
      const body = JSON.stringify(preflight());
      response.setHeader(REPLY_HEADER, await signReplyTo({ jti, secret }, { status: 200, body, nowMs: Date.now() }));
      response.end(body);
    };
    answer().catch((error: unknown) => response.destroy(error instanceof Error ? error : undefined));
  });
  return listen(server);
}

async function listen(server: HttpServer): Promise<FalseMain> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    address: addressOf(server),
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}

/** Returns the preflight reply of a main that a server may join, with these `changes`. */
export function preflightReply(changes: Partial<PreflightReply>): PreflightReply {
  return {
    cluster_id: randomUUID(),
    server_id: randomUUID(),
    node_id: 1,
    display_name: 'Elsewhere',
    version: '1.0.0',
    server_time: new Date().toISOString(),
    postgres_version_num: 10_000 * Number(defaultPostgres().version),
    system_identifier: '7000000000000000000',
    address: '127.0.0.1',
    postgres_port: 5432,
    redis_port: 6379,
    database_bytes: 1_000_000,
    subscriber_count: 1,
    text_order: {},
    tablespace_homes: [],
    limits: {
      max_connections: 100,
      max_worker_processes: 8,
      max_wal_senders: 10,
      max_prepared_transactions: 0,
      max_locks_per_transaction: 64,
    },
    ...changes,
  };
}
