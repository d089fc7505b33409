/**
 * Node gives each address of a name 250 ms, closes that attempt, and waits longer only for the last address. If the last one has no
 * route, as with IPv6 on many networks, every slow connection fails. So addresses without a route are left out.
 */
import { createSocket } from 'node:dgram';
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { once } from 'node:events';
import type { LookupFunction } from 'node:net';

const ANY_PORT = 9;

/** Connecting a UDP socket asks the routing table, and sends nothing. */
async function hasRoute({ address, family }: LookupAddress): Promise<boolean> {
  const socket = createSocket(family === 6 ? 'udp6' : 'udp4');
  try {
    socket.connect(ANY_PORT, address);
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.close();
  }
}

/** Returns all addresses if none has a route, so that the connection itself tells why it fails. */
async function withRoutes(addresses: LookupAddress[]): Promise<LookupAddress[]> {
  const routed = await Promise.all(addresses.map(hasRoute));
  return routed.includes(true) ? addresses.filter((_, index) => routed[index]) : addresses;
}

/** Replaces `dns.lookup` for the whole process, because the clients of PostgreSQL and Redis take no lookup of their own. */
export function skipAddressesWithoutRoute(): void {
  const original = dns.lookup;
  const routed: LookupFunction = (host, options, done) => {
    original(host, options, (error, found, family) => {
      if (error !== null || typeof found === 'string' || found.length < 2) return done(error, found, family);
      void withRoutes(found).then((addresses) => done(null, addresses));
    });
  };
  // Only a socket that will try several addresses asks for all of them.
  dns.lookup = new Proxy(original, {
    apply: (_, self: unknown, args: [string, LookupOptions | null, unknown]): unknown =>
      Reflect.apply(args[1]?.all === true ? routed : original, self, args),
  });
}
