/** Turns an address that a person typed into the base URLs to try (docs/api.md#servers). */
import { isIP, isIPv6 } from 'node:net';
import { Fault } from '@proxpanel/contracts/fault';
import { normalizeAddress } from '@proxpanel/contracts/values/address';

/**
 * Returns the URLs for an address:
 *
 * - A host without a port: https on port 443, then http on port 80.
 * - A host with a port: https on this port, then http. Port 443 gives only https, and port 80 only http.
 * - A URL: only this URL.
 *
 * @returns base URLs without a slash at the end. The best one comes first.
 * @throws Fault INVALID_REQUEST if the address is not valid. The message says why, and `field` is main_address.
 */
export function candidateUrls(address: string): string[] {
  const typed = normalizeAddress(address);
  if (typed === '') throw invalid('The address is empty.');
  if (typed.length > 255 || /[\s\\]/.test(typed)) throw invalid('The address must be one host, host:port or URL.');
  // Only "://" shows that the text is a URL. Otherwise "main:8080" would be read as a URL with the scheme "main".
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(typed)) return [fromUrl(typed)];
  const authority = isIPv6(typed) ? `[${typed}]` : typed;
  const url = parseUrl(`http://${authority}`, typed);
  // Read the port from the text. The class URL removes a port that is the default of the scheme.
  const port = /:0*(\d+)(?:\/|$)/.exec(authority)?.[1];
  const https = baseUrl('https:', url.hostname, port ?? '443');
  const http = baseUrl('http:', url.hostname, port ?? '80');
  if (port === '80') return [http];
  return port === '443' ? [https] : [https, http];
}

function fromUrl(typed: string): string {
  const url = parseUrl(typed, typed);
  if (url.protocol !== 'http:' && url.protocol !== 'https:') {
    throw invalid(`The address must begin with http:// or https://, not ${url.protocol}//.`);
  }
  return baseUrl(url.protocol, url.hostname, url.port);
}

function parseUrl(text: string, typed: string): URL {
  let url: URL;
  try {
    url = new URL(text);
  } catch {
    // The parser's own message does not help an admin: it names neither the wrong part nor a solution.
    throw invalid(`"${shown(typed)}" is not a host, host:port or http(s) URL.`);
  }
  // Equivalent mutant (ConditionalExpression 3, ConditionalExpression 4, ConditionalExpression 5, LogicalOperator 2): A
  // URL has a user name or a password only if its text has an "@".
  if (url.username !== '' || url.password !== '' || text.includes('@')) {
    throw invalid('The address must not contain a user name or a password.');
  }
  // Equivalent mutant (ConditionalExpression 8, ConditionalExpression 9): A URL has a query or a fragment only if its
  // text has a "?" or a "#".
  // Equivalent mutant (ConditionalExpression 7): The path of a URL with http is never empty.
  if ((url.pathname !== '/' && url.pathname !== '') || url.search !== '' || url.hash !== '' || /[?#]/.test(text)) {
    throw invalid('The address must end after the host and port: leave the path away.');
  }
  // Equivalent mutant (ConditionalExpression 3): An IPv4 address has the form of a host name too.
  const isAddress = isIP(url.hostname) !== 0 || url.hostname.startsWith('[');
  if (!isAddress && !/^[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?(\.[a-z0-9_]([a-z0-9_-]*[a-z0-9_])?)*\.?$/i.test(url.hostname)) {
    throw invalid(`"${shown(typed)}" is not a host, host:port or http(s) URL.`);
  }
  if (isIP(url.hostname) === 4 && /[/.]0\d/.test(text)) throw invalid('Write the IP address without leading zeros.');
  if (url.port === '0') throw invalid('Port 0 cannot be dialled.');
  return url;
}

function baseUrl(protocol: string, hostname: string, port: string): string {
  const isDefault = port === '' || port === (protocol === 'https:' ? '443' : '80');
  return isDefault ? `${protocol}//${hostname}` : `${protocol}//${hostname}:${port}`;
}

function shown(typed: string): string {
  return typed.length > 80 ? `${typed.slice(0, 80)}…` : typed;
}

function invalid(sentence: string): Fault {
  return new Fault('INVALID_REQUEST', sentence, { field: 'main_address' });
}
