/**
 * Limits the connections of one server, from all addresses together. At the limit, the server accepts a new connection and
 * closes another one, if possible a connection without a running request. A caller is "known" when it has proved that it is
 * a user or another server. Every other caller is unauthenticated. The connection of a known caller stays open while a request
 * runs.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Socket } from 'node:net';
import { REPLICA } from './begin-connections.ts';
import { hasBody } from './body-deadline.ts';
import type { ConnectionLimits } from './connection-limits.ts';

const knownSockets = new WeakSet<Socket>();

/** Marks a connection whose caller has proved who it is. */
export function markAuthenticated(socket: Socket): void {
  knownSockets.add(socket);
}

export function isKnownSocket(socket: Socket): boolean {
  return knownSockets.has(socket);
}

interface Connection {
  readonly key: string;
  readonly socket: Socket;
  /**
   * The socket object on which requests arrive. With https, it is another object than `socket`. null: no request has arrived
   * yet.
   */
  speaker: Socket | null;
  runningReplies: number;
  /** Whether another member's Redis uses it. It stays open, and sends no requests. */
  isReplica: boolean;
}

/**
 * Tracks and limits the connections. Returns a function that stops the server. It closes idle connections at once. All other
 * connections are closed after their reply, or after `deadlineMs`.
 */
export function limitConnections(server: Server, limits: ConnectionLimits): (deadlineMs: number) => Promise<void> {
  // The connections, sorted by the time of their last reply. If a connection has had no reply yet, the time of its arrival
  // counts.
  const connections = new Map<string, Connection>();
  let isStopping = false;

  server.on('connection', (socket: Socket) => {
    const key = keyOf(socket);
    const leaving = connections.size < limits.connections ? null : whoGoes(connections.values());
    // Refuse the new connection. Either its caller has already disconnected, or all other callers are known and have running
    // requests.
    if (key === null || leaving === undefined) {
      socket.destroy();
      return;
    }
    if (leaving !== null) {
      connections.delete(leaving.key);
      leaving.socket.destroy();
    }
    const connection = { key, socket, speaker: null, runningReplies: 0, isReplica: false };
    connections.set(key, connection);
    socket.once('close', () => {
      if (connections.get(key) === connection) connections.delete(key);
    });
  });

  server.on('request', ({ socket }, response) => {
    const connection = connections.get(keyOf(socket) ?? '');
    if (connection === undefined) return;
    connection.speaker = socket;
    connection.runningReplies += 1;
    if (connection.runningReplies > limits.pipelined) socket.destroy();
    response.once('close', () => {
      connection.runningReplies -= 1;
      if (isStopping && connection.runningReplies === 0) socket.end();
      // Move this connection behind all connections that have been idle for longer.
      if (connections.delete(connection.key)) connections.set(connection.key, connection);
    });
  });
  server.on(REPLICA, (socket: Socket) => {
    const connection = connections.get(keyOf(socket) ?? '');
    if (connection === undefined) return;
    // As busy as a known caller with a running request. So no unauthenticated client takes its place.
    markAuthenticated(socket);
    connection.speaker = socket;
    connection.runningReplies = 1;
    connection.isReplica = true;
  });
  limitBodies(server, limits.bodies);

  return (deadlineMs) =>
    new Promise((resolve) => {
      isStopping = true;
      const cut = (left: Iterable<Connection>) => {
        for (const { socket, speaker } of left) (speaker ?? socket).destroy();
      };
      const deadline = setTimeout(() => {
        cut(connections.values());
      }, deadlineMs);
      server.close(() => {
        clearTimeout(deadline);
        resolve();
      });
      // Node's own closeIdleConnections() keeps connections open that have had no request yet. Browsers open such
      // connections in advance.
      cut([...connections.values()].filter((each) => isIdle(each) || each.isReplica));
    });
}

/**
 * Chooses the connection to close. The first choice is an idle connection of an unauthenticated client, then any idle
 * connection, then any connection of an unauthenticated client. Returns undefined when all callers are known and have running requests.
 */
function whoGoes(connections: Iterable<Connection>): Connection | undefined {
  let idle: Connection | undefined;
  let unauthenticated: Connection | undefined;
  for (const each of connections) {
    // Usually the first connection is already the right one. Return at once, because an attack may cause ten thousand calls
    // of this function a second.
    if (isIdle(each) && isUnauthenticated(each)) return each;
    if (isIdle(each)) idle ??= each;
    if (isUnauthenticated(each)) unauthenticated ??= each;
  }
  return idle ?? unauthenticated;
}

function isIdle({ runningReplies }: Connection): boolean {
  return runningReplies === 0;
}

function isUnauthenticated({ speaker }: Connection): boolean {
  return speaker === null || !isKnownSocket(speaker);
}

/** Returns a key that is the same for both socket objects of an https connection; null when the connection has ended. */
function keyOf({ remoteAddress, remotePort }: Socket): string | null {
  return remoteAddress === undefined || remotePort === undefined ? null : `${remoteAddress} ${String(remotePort)}`;
}

/**
 * Limits the request bodies that are still arriving. Above the limit, closes the connection of the unauthenticated client
 * whose body began to arrive first. Normally a body arrives within milliseconds, so the oldest one is suspicious.
 */
function limitBodies(server: Server, most: number): void {
  const bodies = new Set<IncomingMessage>();
  server.on('request', (request) => {
    if (!hasBody(request)) return;
    bodies.add(request);
    request.once('close', () => bodies.delete(request));
    if (bodies.size <= most) return;
    // A body that has arrived completely does not count. Its request only waits for its turn.
    for (const each of bodies) if (each.complete) bodies.delete(each);
    const oldest = bodies.size > most ? [...bodies].find(({ socket }) => !isKnownSocket(socket)) : undefined;
    if (oldest !== undefined && bodies.delete(oldest)) oldest.socket.destroy();
  });
}
