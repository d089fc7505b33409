/** Finds out which of this server's addresses is used for connections to another server. */
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import pTimeout from 'p-timeout';
import { withoutBrackets } from '@proxpanel/contracts/values/address';

const TIMEOUT_MS = 5_000;

/**
 * Returns this server's own address for connections to `host`, according to the routing table. Opens a UDP socket for this,
 * which sends nothing. So it works even if the other server's port is closed. Returns null when the name cannot be found
 * within 5 s, or when there is no route.
 */
export function localAddressTowards(host: string, port: number): Promise<string | null> {
  // Any error means that there is no such address.
  const address = connectTowards(withoutBrackets(host), port).catch(() => null);
  return pTimeout(address, { milliseconds: TIMEOUT_MS, fallback: () => null });
}

async function connectTowards(host: string, port: number): Promise<string> {
  const { address, family } = await lookup(host);
  const socket = createSocket(family === 6 ? 'udp6' : 'udp4');
  try {
    socket.connect(port, address);
    await once(socket, 'connect');
    return socket.address().address;
  } finally {
    socket.close();
  }
}
