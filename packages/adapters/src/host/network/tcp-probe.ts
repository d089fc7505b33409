/** Finds out by TCP whether a machine is there. */
import { connect } from 'node:net';

/** Not SSH or Winbox: routers often ban an address that keeps connecting to those. */
const PORTS: readonly number[] = [80, 443];
/** Long enough for one repeated SYN. */
const TIMEOUT_MS = 1_500;

/** Returns whether the address accepts or refuses a connection. "Unreachable" comes from another machine, or from this one. */
export async function answersTcp(host: string, signal: AbortSignal, ports = PORTS): Promise<boolean> {
  const limit = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
  const { promise, resolve } = Promise.withResolvers<boolean>();
  let open = ports.length;
  const sockets = ports.map((port) =>
    connect({ host, port, signal: limit })
      .once('connect', () => resolve(true))
      .on('error', (error: NodeJS.ErrnoException) => {
        open -= 1;
        if (error.code === 'ECONNREFUSED' || open === 0) resolve(error.code === 'ECONNREFUSED');
      }),
  );
  try {
    return await promise;
  } finally {
    for (const socket of sockets) socket.destroy();
  }
}
