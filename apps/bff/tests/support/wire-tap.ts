/** A proxy in front of a port of a server that records everything, like somebody who listens on the wire between two sites. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';

export interface WireTap extends AsyncDisposable {
  readonly url: string;
  readonly port: number;
  /** The server's own port; set once the server runs. */
  targetPort: number;
  /** Returns everything that was sent so far, in both directions. */
  text(): string;
  /** Forgets what was sent so far, and breaks all connections, so that the servers connect anew. */
  restart(): void;
  /**
   * Answers TLS in the server's place from now on, with this certificate and its key (PEM), and passes on what it reads. null: no
   * more.
   */
  pretend(pem: string | null): void;
  /** How many callers have refused this certificate. */
  readonly refusals: number;
}

export async function startWireTap(): Promise<WireTap> {
  const heard: Buffer[] = [];
  const open = new Set<Duplex>();
  const pretended = { pem: null as string | null, refusals: 0 };
  const passOn = (caller: Duplex): void => {
    const called = connect(tap.targetPort, '127.0.0.1');
    for (const [from, to] of [
      [caller, called],
      [called, caller],
    ] as const) {
      open.add(from);
      from.on('data', (bytes: Buffer) => heard.push(bytes));
      // If one side breaks the connection, break the other side too, as on a real wire.
      from.on('error', () => to.destroy());
      from.on('close', () => open.delete(from));
      from.pipe(to);
    }
  };
  const pretend = (caller: Socket, pem: string): void => {
    open.add(caller);
    caller.on('error', () => caller.destroy()).on('close', () => open.delete(caller));
    caller.once('readable', () => {
      const bytes = caller.read() as Buffer | null;
      if (bytes === null) return;
      caller.unshift(bytes);
      // TLS begins with this byte.
      if (bytes[0] !== 0x16) return passOn(caller);
      // A caller that refuses the certificate leaves before the end of the handshake, or right after it, without a word.
      const refuse = () => (pretended.refusals += 1);
      const impostor = createTlsServer({ cert: pem, key: pem }, (deceived) => {
        deceived.once('close', refuse).once('data', () => deceived.off('close', refuse));
        passOn(deceived);
      });
      impostor.on('tlsClientError', refuse).emit('connection', caller);
    });
  };
  const server = createServer((caller) => {
    if (pretended.pem === null) passOn(caller);
    else pretend(caller, pretended.pem);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const cut = (): void => {
    for (const socket of open) socket.destroy();
  };
  const tap: WireTap = {
    url: `http://127.0.0.1:${String(port)}`,
    port,
    targetPort: 0,
    text: () => Buffer.concat(heard).toString('latin1'),
    restart() {
      heard.length = 0;
      cut();
    },
    pretend: (pem) => void (pretended.pem = pem),
    get refusals() {
      return pretended.refusals;
    },
    async [Symbol.asyncDispose]() {
      cut();
      server.close();
      await once(server, 'close');
    },
  };
  return tap;
}
