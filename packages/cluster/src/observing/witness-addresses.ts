/** Which addresses may be this server's witnesses (docs/safety.md#isolation). */
import ipaddr from 'ipaddr.js';
import { Fault } from '@proxpanel/contracts/fault';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import type { Membership } from '../ports/node-file.ts';
import type { ObservingContext } from './context.ts';

const NO_SINGLE_MACHINE: ReadonlySet<string> = new Set(['loopback', 'unspecified', 'multicast', 'broadcast']);

/** Returns the one spelling of a machine's IP address. null: a name, a network, or an address that names no other machine. */
export function canonicalAddress(text: string): string | null {
  const bare = withoutBrackets(text).replace(text.includes(':') ? /\/128$/ : /\/32$/, '');
  if (!ipaddr.IPv4.isValidFourPartDecimal(bare) && !ipaddr.IPv6.isValid(bare)) return null;
  const address = ipaddr.process(bare);
  return NO_SINGLE_MACHINE.has(address.range()) ? null : address.toString();
}

export function hostOf(url: string): string {
  return withoutBrackets(URL.parse(url)?.hostname ?? url);
}

/** Returns every known address of the members. A member that dies must not take a witness with it. */
export function memberAddresses({ peers, member_urls: urls = {} }: Membership): Set<string | null> {
  const members = peers.filter(({ status }) => status !== 'removed');
  const hosts = members.flatMap(({ node_id: id, address, api_url: url }) => [
    address,
    ...[url, ...(urls[id] ?? [])].map(hostOf),
  ]);
  return new Set(hosts.map(canonicalAddress).filter((address) => address !== null));
}

function eligible(membership: Membership, addresses: readonly string[]): string[] {
  const members = memberAddresses(membership);
  return [...new Set(addresses.flatMap((address) => canonicalAddress(address) ?? []))].filter(
    (address) => !members.has(address),
  );
}

/** Returns the witnesses that arm the check. An admin's list replaces all others at once. */
export function knownWitnesses(membership: Membership): string[] {
  const { witnesses = [], settings } = membership;
  if (witnesses.length === 0) return [];
  const chosen = settings.witness_addresses.map(canonicalAddress);
  return eligible(membership, witnesses).filter((address) => chosen.length === 0 || chosen.includes(address));
}

/** Returns the admin's list, or else the present gateways and every router. */
export async function readCandidates(context: ObservingContext, membership: Membership): Promise<string[]> {
  const { witness_addresses: chosen } = membership.settings;
  if (chosen.length > 0) return eligible(membership, chosen);
  const { isolation } = context.memory;
  try {
    isolation.routers = await context.panelFacts.routerAddresses();
  } catch (error) {
    // The last list serves while the database is down.
    if (!(error instanceof Fault)) throw error;
  }
  return eligible(membership, [...(await context.network.gateways()), ...isolation.routers]);
}
