import ipaddr from 'ipaddr.js';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { RadiusReport } from '@proxpanel/contracts/radius/status';
import { nextTurn } from '../next-turn.ts';

/** Parsing an address is slow, and there may be 5 000 on each side. */
const ADDRESSES_AT_ONCE = 500;

type Address = ipaddr.IPv4 | ipaddr.IPv6;

/**
 * Returns the time of each router's last request, by its id. As in FreeRADIUS, a request belongs to the router with the
 * smallest network that holds its source address.
 */
export async function lastHeard(
  routers: readonly Pick<Nas, 'id' | 'address'>[],
  heard: RadiusReport['heard_routers'],
): Promise<Map<number, string>> {
  const findRouter = await indexNetworks(routers);
  const times = new Map<number, string>();
  for (const [index, { address, at }] of heard.entries()) {
    if (index % ADDRESSES_AT_ONCE === 0) await nextTurn();
    const id = findRouter(ipaddr.process(address));
    if (id === undefined) continue;
    const known = times.get(id);
    if (known === undefined || Date.parse(at) > Date.parse(known)) times.set(id, at);
  }
  return times;
}

/** One look-up for each prefix length. Trying each router for each address takes seconds with thousands of both. */
async function indexNetworks(
  routers: readonly Pick<Nas, 'id' | 'address'>[],
): Promise<(source: Address) => number | undefined> {
  const byPrefix = new Map<string, number>();
  const lengths = new Set<number>();
  for (const [index, { id, address }] of routers.entries()) {
    if (index % ADDRESSES_AT_ONCE === 0) await nextTurn();
    const cidr = address.includes('/') ? address : `${address}/${address.includes(':') ? '128' : '32'}`;
    // Other programs write routers too, in any form that PostgreSQL accepts.
    if (!ipaddr.isValidCIDR(cidr)) continue;
    const [network, length] = ipaddr.parseCIDR(cidr);
    const prefix = network.kind() + bitsOf(network).slice(0, length);
    if (!byPrefix.has(prefix)) byPrefix.set(prefix, id);
    lengths.add(length);
  }
  const longestFirst = [...lengths].sort((one, other) => other - one);
  return (source) => {
    const bits = bitsOf(source);
    for (const length of longestFirst) {
      const id = byPrefix.get(source.kind() + bits.slice(0, length));
      if (id !== undefined) return id;
    }
    return undefined;
  };
}

function bitsOf(address: Address): string {
  return address
    .toByteArray()
    .map((byte) => byte.toString(2).padStart(8, '0'))
    .join('');
}
