/** A relay in front of a PostgreSQL. It can take PostgreSQL's place, as an impostor on the way between two sites could. */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';

export interface TlsRelay extends AsyncDisposable {
  readonly port: number;
  /** Port of the real PostgreSQL; set once it runs. */
  targetPort: number;
  /** True: offers TLS with its own certificate, passes nothing on, and asks for the password in clear. */
  isImpostor: boolean;
  /** How many clients have sent their password to the impostor. */
  readonly deceived: number;
  /** How many clients have refused the relay's certificate. */
  readonly refusals: number;
  /** Breaks all connections, so that the clients connect anew. */
  cut(): void;
}

/** The first message of a client that wants TLS: its length and a fixed number. */
const SSL_REQUEST = Buffer.from([0, 0, 0, 8, 4, 210, 22, 47]);
/** PostgreSQL's message that asks for a password in clear. */
const PASSWORD_REQUEST = Buffer.from([...Buffer.from('R'), 0, 0, 0, 8, 0, 0, 0, 3]);

/** @param pem the relay's certificate and its private key. */
export async function startTlsRelay(pem: string): Promise<TlsRelay> {
  const open = new Set<Socket>();
  const counts = { deceived: 0, refusals: 0 };
  const askForPassword = (caller: Socket): void => {
    caller.on('error', () => undefined);
    caller.write(PASSWORD_REQUEST);
    caller.once('data', (bytes: Buffer) => {
      if (bytes.toString('latin1', 0, 1) === 'p') counts.deceived += 1;
      caller.destroy();
    });
  };
  const impostor = createTlsServer({ cert: pem, key: pem }, (socket) => {
    // The first message names the user and the database.
    socket.once('data', () => {
      askForPassword(socket);
    });
  });
  impostor.on('tlsClientError', () => (counts.refusals += 1));
  const deceive = (caller: Socket): void => {
    caller.once('data', (bytes: Buffer) => {
      if (!bytes.equals(SSL_REQUEST)) {
        askForPassword(caller);
        return;
      }
      caller.write('S');
      impostor.emit('connection', caller);
    });
  };
  const server = createServer((caller) => {
    open.add(caller);
    caller.on('close', () => open.delete(caller));
    caller.on('error', () => undefined);
    if (relay.isImpostor) {
      deceive(caller);
      return;
    }
    const called = connect(relay.targetPort, '127.0.0.1');
    called.on('error', () => caller.destroy());
    called.on('close', () => caller.destroy());
    caller.on('close', () => called.destroy());
    caller.pipe(called).pipe(caller);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const cut = (): void => {
    for (const socket of open) socket.destroy();
  };
  const relay: TlsRelay = {
    port: (server.address() as AddressInfo).port,
    targetPort: 0,
    isImpostor: false,
    get deceived() {
      return counts.deceived;
    },
    get refusals() {
      return counts.refusals;
    },
    cut,
    async [Symbol.asyncDispose]() {
      server.close();
      cut();
      await once(server, 'close');
    },
  };
  return relay;
}
