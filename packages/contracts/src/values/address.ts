/** Reads IP addresses, alone or in a network, a host:port or a URL (docs/api.md#values). */
import { z } from 'zod';
import { normalizeTyped } from './text.ts';

const IPV4_HOST = /(?<=^|^[a-z]+:\/\/)\d{1,3}(?:[.\u066b]\d{1,3}){3}(?=$|[:/?#])/i;

/** Also drops the zeros that pad an IPv4 address: people mean 10 by `010`, but resolvers read it as octal 8. */
export function normalizeAddress(text: string): string {
  return normalizeTyped(text).replace(IPV4_HOST, (host) => host.split(/\D/).map(Number).join('.'));
}

/** null: the text is no IPv4 address. */
export function parseIpv4(text: string): string | null {
  const address = normalizeAddress(text);
  return z.regexes.ipv4.test(address) ? address : null;
}

/** A URL keeps an IPv6 address in brackets, which sockets and address parsers refuse. */
export function withoutBrackets(host: string): string {
  return host.replace(/^\[(.*)\]$/, '$1');
}
