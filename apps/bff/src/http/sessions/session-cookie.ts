/**
 * Reads and writes the tokens of a session: cookies for browsers, Authorization for programs (docs/api.md#people). Refuses
 * writes that other sites' pages send.
 */
import type { IncomingMessage } from 'node:http';
import { parseCookie, stringifySetCookie } from 'cookie';
import { SESSION_COOKIE } from '@proxpanel/contracts/accounts/auth';
import { Fault } from '@proxpanel/contracts/fault';

/** Browsers send the long-lived cookies to this path only, because only these routes need them. */
const LONG_LIVED_PATH = '/api/auth';
export const COOKIES = {
  /** The access token. */
  session: { name: SESSION_COOKIE, path: '/' },
  /** The refresh token, with which the browser fetches the next access token. */
  refresh: { name: 'proxpanel_refresh', path: LONG_LIVED_PATH },
  /** The mark of a browser in which somebody signed in. It outlives the session. */
  device: { name: 'proxpanel_device', path: LONG_LIVED_PATH },
} as const;

/**
 * Adds the port to a cookie's name, except for the standard ports. Browsers do not distinguish cookies by port. So without
 * this, two panels at one address would sign each other's users out.
 *
 * @param host the header Host of the request.
 */
function cookieNameAt(name: string, host: string | undefined): string {
  const port = /:(\d+)$/.exec(host ?? '')?.[1];
  return port === undefined ? name : `${name}_${port}`;
}

export interface PresentedToken {
  readonly token: string;
  readonly by: 'cookie' | 'bearer';
}

/**
 * Returns the access token of a request. The header Authorization has priority over the cookie, because a program sets this
 * header on purpose.
 */
export function presentedToken(request: IncomingMessage): PresentedToken | null {
  const bearer = bearerToken(request);
  if (bearer !== null) return { token: bearer, by: 'bearer' };
  const cookie = cookieOf(request, 'session');
  return cookie === null ? null : { token: cookie, by: 'cookie' };
}

/**
 * Returns the refresh token of a request, not checked yet. A program sends it in the header Authorization, and a browser in
 * a cookie.
 */
export function presentedRefreshToken(request: IncomingMessage): string | null {
  return bearerToken(request) ?? cookieOf(request, 'refresh');
}

/** Returns the device cookie of a request, not checked yet. A browser has one if somebody signed in there before. */
export function presentedDeviceMark(request: IncomingMessage): string | null {
  return cookieOf(request, 'device');
}

function cookieOf(request: IncomingMessage, kind: keyof typeof COOKIES): string | null {
  const header = request.headers.cookie;
  const cookies = header === undefined ? {} : parseCookie(header);
  const cookie = cookies[cookieNameAt(COOKIES[kind].name, request.headers.host)];
  return cookie === undefined || cookie === '' ? null : cookie;
}

export function bearerToken(request: IncomingMessage): string | null {
  return /^Bearer ([^\s]+)$/i.exec(request.headers.authorization ?? '')?.[1] ?? null;
}

/** The base URL that the browser called. The cookie is valid for this address. */
export interface CookiePlace {
  readonly calledUrl: string;
  readonly isHttps: boolean;
}

/** Returns a Set-Cookie value; httpOnly and SameSite=Strict always, Secure on https. */
export function cookieWith(
  kind: keyof typeof COOKIES,
  token: string,
  maxAgeMs: number,
  { calledUrl, isHttps }: CookiePlace,
): string {
  const { name, path } = COOKIES[kind];
  return stringifySetCookie({
    name: cookieNameAt(name, calledUrl.replace(/^https?:\/\//, '')),
    value: token,
    httpOnly: true,
    sameSite: 'strict',
    path,
    secure: isHttps,
    maxAge: Math.floor(maxAgeMs / 1000),
  });
}

/**
 * Refuses a write that a page of another site has sent with this browser's cookie.
 *
 * On https and localhost, browsers send the header `Sec-Fetch-Site`, which says where the page is from. On plain http, this
 * function compares the header Origin with the host that was called. If a proxy changes the header Host, it must set
 * X-Forwarded-Host. No page of another site can set that header.
 *
 * @throws Fault CROSS_SITE.
 */
export function refuseCrossSite(request: IncomingMessage): void {
  const site = request.headers['sec-fetch-site'];
  if (site === 'same-origin' || site === 'none') return;
  const origin = request.headers.origin;
  const foreign = site === 'cross-site' || (origin !== undefined && !ownHosts(request).includes(hostOfOrigin(origin)));
  if (!foreign) return;
  throw new Fault(
    'CROSS_SITE',
    'This request came from a page of another site. If a proxy stands in front of the panel, it must pass the Host header on.',
  );
}

function ownHosts(request: IncomingMessage): string[] {
  const forwarded = request.headers['x-forwarded-host'];
  // Origin leaves out the standard port, which the added https listener writes into Host.
  const called = 'encrypted' in request.socket ? request.headers.host?.replace(/:443$/, '') : request.headers.host;
  return [called, ...(typeof forwarded === 'string' ? forwarded.split(',') : [])]
    .filter((host) => host !== undefined)
    .map((host) => host.trim().toLowerCase());
}

/**
 * Returns the host of the header Origin. Returns '' if the header is 'null' (a sandboxed page) or cannot be read. '' is
 * different from every host.
 */
function hostOfOrigin(origin: string): string {
  return URL.canParse(origin) ? new URL(origin).host.toLowerCase() : '';
}
