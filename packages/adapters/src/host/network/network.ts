/** This machine's network, for the isolation checks (docs/safety.md#isolation). */
import { existsSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import ipaddr from 'ipaddr.js';
import type { NetworkPort } from '@proxpanel/cluster/ports/network-port';
import type { PeerPort } from '@proxpanel/cluster/ports/peer-ports';
import { MAX_OWN_URLS } from '@proxpanel/contracts/cluster/isolation';
import type { Environment } from '../../environment/environment.ts';
import { isThisMachine, localApiUrl } from '../../environment/own-server.ts';
import { readGateways } from './gateways.ts';
import { mayPing, ping } from './ping.ts';
import { answersTcp } from './tcp-probe.ts';

type Place = Pick<Environment, 'host' | 'port' | 'tls' | 'nodeAddress'>;

export function createNetwork(place: Place, localAddressTowards: PeerPort['localAddressTowards']): NetworkPort {
  const isContainer = ['/.dockerenv', '/run/.containerenv'].some((path) => existsSync(path));
  // Node lists no interface without a carrier, such as an idle bridge or one whose cable is out. Its address answers all the same.
  const isOwn = async (address: string): Promise<boolean> =>
    isThisMachine(address) || (await localAddressTowards(address, 80)) === address;
  return {
    ownUrls: () => ownAddresses().map((host) => localApiUrl({ ...place, host })),
    mayPing,
    async gateways() {
      // In a container with a network of its own, the gateway is this machine's bridge, which always answers.
      const sharesHostNetwork = () => existsSync('/sys/class/net/docker0') || isThisMachine(place.nodeAddress);
      return isContainer && !sharesHostNetwork() ? [] : readGateways();
    },
    async answering(addresses, signal) {
      const foreign = await filter(addresses, async (address) => !(await isOwn(address)));
      // Ping first: a router's firewall may count or log connections.
      const pinged = await ping(foreign, signal);
      return filter(foreign, async (address) => pinged.includes(address) || answersTcp(address, signal));
    },
  };
}

function ownAddresses(): string[] {
  const all = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  const usable = all.filter(({ address, internal }) => !internal && ipaddr.parse(address).range() !== 'linkLocal');
  // IPv4 first: a machine may have many temporary IPv6 addresses.
  const sorted = usable.toSorted((one, other) => one.family.localeCompare(other.family));
  return [...new Set(sorted.map(({ address }) => address))].slice(0, MAX_OWN_URLS);
}

async function filter(addresses: readonly string[], holds: (address: string) => Promise<boolean>): Promise<string[]> {
  const results = await Promise.all(addresses.map(holds));
  return addresses.filter((_, index) => results[index]);
}
