/**
 * Reads the first bytes of each connection, and decides who answers: the web server with its own certificate, if it has one, or
 * with the cluster's (docs/security.md#tls), or without TLS.
 *
 * Starts only one TLS handshake in each turn of the event loop, so that other work can run between them. A handshake takes
 * about 1 ms of the panel's only thread, and a thousand handshakes may begin at the same time.
 */
import type { Server } from 'node:http';
import { Server as HttpsServer } from 'node:https';
import type { Socket } from 'node:net';
import { KEEPALIVE_IDLE_MS } from '@proxpanel/cluster/ports/shared/keepalive';
import type { MemberAnswers } from '@proxpanel/cluster/ports/shared/panel-tls';
import { createMemberHandshakes, memberNameIn } from './member-handshakes.ts';
import { createTurns } from './turns.ts';

/**
 * The web server emits this event when a connection is ready for its first request, with and without TLS. Node.js itself emits
 * it only with TLS.
 */
export const READY = 'secureConnection';

/** The web server emits this event when the Redis of another member has connected. */
export const REPLICA = 'replica';

/** TLS begins with this byte. No word of HTTP does. */
const HANDSHAKE_BYTE = 0x16;

/**
 * Takes the connections of this server from Node.js' own listener. Closes the connection of a caller that sends nothing within
 * `firstByteMs`.
 */
export function beginConnections(server: Server, firstByteMs: number, members: MemberAnswers): void {
  // The listener of Node.js itself: it begins the handshake, or reads the requests.
  const [begin] = server.listeners('connection') as ((this: Server, socket: Socket) => void)[];
  if (begin === undefined) throw new Error('This server takes no connections.');
  server.removeListener('connection', begin);
  const hasCertificate = server instanceof HttpsServer;
  if (!hasCertificate) server.on(READY, begin);
  const takeTurn = createTurns();
  const beginForMember = createMemberHandshakes({
    readCertificate: members.readCertificate,
    timeoutMs: firstByteMs,
    onCaller: (socket) => server.emit(READY, socket),
    onReplica: (socket) => {
      // Redis times a replica out only after it has asked for data.
      socket.setKeepAlive(true, KEEPALIVE_IDLE_MS);
      server.emit(REPLICA, socket);
      members.answerReplica(socket);
    },
  });

  const choose = (socket: Socket, bytes: Buffer): void => {
    const memberName = bytes[0] === HANDSHAKE_BYTE ? memberNameIn(bytes) : undefined;
    if (memberName === undefined && !hasCertificate) {
      server.emit(READY, socket);
      // Reading the first bytes has paused this connection. Let the web server read on.
      socket.resume();
      return;
    }
    takeTurn(() => {
      if (socket.destroyed) return;
      if (memberName !== undefined) beginForMember(socket, memberName);
      else begin.call(server, socket);
    }, 'unauthenticated');
  };

  server.on('connection', (socket: Socket) => {
    // The caller may reset the connection at any time. Until somebody answers it, no other code handles errors of this socket.
    const giveUp = () => socket.destroy();
    socket.on('error', giveUp);
    socket.setTimeout(firstByteMs, giveUp);
    socket.once('readable', () => {
      socket.setTimeout(0, giveUp);
      const bytes = socket.read() as Buffer | null;
      // The caller has closed the connection without a word.
      if (bytes === null) return giveUp();
      socket.unshift(bytes);
      choose(socket, bytes);
    });
  });
}
