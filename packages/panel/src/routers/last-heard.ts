import ipaddr from 'ipaddr.js';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { RadiusReport } from '@proxpanel/contracts/radius/status';

/**
 * Returns the time of each router's last request, by its id. As in FreeRADIUS, a request belongs to the router with the
 * smallest network that holds its source address.
 */
export function lastHeard(
  routers: readonly Pick<Nas, 'id' | 'address'>[],
  heard: RadiusReport['heard_routers'],
): Map<number, string> {
  const networks = routers
    .flatMap(({ id, address }) => {
      const cidr = address.includes('/') ? address : `${address}/${address.includes(':') ? '128' : '32'}`;
      // Other programs write routers too, in any form that PostgreSQL accepts.
      return ipaddr.isValidCIDR(cidr) ? [{ id, range: ipaddr.parseCIDR(cidr) }] : [];
    })
    .sort((one, other) => other.range[1] - one.range[1]);
  const times = new Map<number, string>();
  for (const { address, at } of heard) {
    const source = ipaddr.process(address);
    const router = networks.find(({ range }) => range[0].kind() === source.kind() && source.match(range));
    if (router === undefined) continue;
    const known = times.get(router.id);
    if (known === undefined || Date.parse(at) > Date.parse(known)) times.set(router.id, at);
  }
  return times;
}
