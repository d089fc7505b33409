/** Keeps notifications away from link-local addresses, where clouds serve a machine's credentials. */
import dns from 'node:dns';
import type { LookupFunction } from 'node:net';
import ipaddr from 'ipaddr.js';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';

function isLinkLocal(host: string): boolean {
  const bare = host.replaceAll(/^\[|\]$/g, '');
  return ipaddr.isValid(bare) && ipaddr.process(bare).range() === 'linkLocal';
}

const refusal = (field?: string): Fault =>
  new Fault('INVALID_REQUEST', say('A link-local address cannot receive notifications.'), { field });

/** Checks a literal address, for which Node calls no lookup. */
export function refuseLinkLocal(host: string, field?: string): void {
  if (isLinkLocal(host)) throw refusal(field);
}

/** Checks the very addresses that the socket will use, so a changing DNS answer cannot get past it. */
export const checkedLookup: LookupFunction = (host, options, done) => {
  dns.lookup(host, options, (error, found, family) => {
    if (error !== null) return done(error, '');
    const addresses = typeof found === 'string' ? [found] : found.map(({ address }) => address);
    return addresses.some(isLinkLocal) ? done(refusal(), '') : done(null, found, family);
  });
};

/**
 * The socket options of every sender. A receiver may be far away, so each of its addresses gets enough time for a repeated SYN, and
 * not Node's 250 ms.
 */
export const TO_RECEIVER = { lookup: checkedLookup, autoSelectFamilyAttemptTimeout: 2_500 } as const;
