/** What is thrown at main: everything that somebody without an account, a secret or a token can ask of it. */
import { randomBytes, randomUUID } from 'node:crypto';
import { isForPeople, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import { audienceOf, signRequest } from '@proxpanel/adapters/peer/cluster-token';
import type { FloodOrder } from './generator.ts';

export interface Flood extends Pick<FloodOrder, 'addresses' | 'connections' | 'says'> {
  readonly name: string;
  /** It is thrown at the build without bounds as well. */
  readonly isProof?: true;
}

const MANY = 400;
const MEGABYTE = 1_000_000;

export async function makeFloods(): Promise<Flood[]> {
  const signIns = Array.from({ length: 1_000 }, (_, index) =>
    wire('POST', '/api/auth/login', {}, JSON.stringify({ username: `guess-${String(index)}`, password: 'guess' })),
  );
  const routes = await everyOpenRoute();
  // Half of them end, the others never do.
  const large = [MEGABYTE, MEGABYTE * 2].map((announced) => {
    const head = wire('POST', '/api/auth/login', { 'content-length': String(announced) }, null);
    return head + 'x'.repeat(MEGABYTE);
  });
  // More than one reply is under way on each connection.
  const many = [wire('GET', '/no/such/page', {}, null).repeat(1_000)];
  return [
    { name: 'sign-ins, many addresses', addresses: MANY, connections: 400, says: signIns, isProof: true },
    { name: 'sign-ins, one address', addresses: 1, connections: 400, says: signIns },
    { name: 'every open route, many addresses', addresses: MANY, connections: 200, says: routes },
    { name: 'every open route, one address', addresses: 1, connections: 200, says: routes },
    { name: 'a thousand requests at a time', addresses: MANY, connections: 200, says: many, isProof: true },
    { name: '5 000 idle connections', addresses: MANY, connections: 5_000, says: 'idle' },
    { name: '1 MB bodies', addresses: MANY, connections: 100, says: large },
    { name: 'TLS handshakes', addresses: MANY, connections: 200, says: 'handshakes' },
  ];
}

/** Each row of the endpoint table that takes calls without a session, with tokens of the right form and a wrong secret. */
async function everyOpenRoute(): Promise<string[]> {
  const rows: Endpoint[] = Object.values(endpoints);
  const open = rows.filter(({ access }) => !isForPeople(access));
  const calls = open.map(async ({ access, method, path: pattern }) => {
    const path = pattern.replaceAll(/:\w+/g, '1');
    const body = method === 'GET' ? null : '{}';
    if (access === 'script') return wire(method, path, { authorization: `Bearer ${randomUUID()}` }, body);
    if (access === 'everyone') return wire(method, path, {}, body);
    const isNonMember = path === endpoints.join.path || path === endpoints.preflight.path;
    const { token } = await signRequest({
      jti: randomUUID(),
      secret: randomBytes(32).toString('hex'),
      issuer: isNonMember ? `server:${randomUUID()}` : 'node:2',
      audience: audienceOf(null, method, path),
      body: Buffer.from(body ?? ''),
      nowMs: Date.now(),
    });
    return wire(method, path, { 'x-cluster-token': token }, body);
  });
  const pages = ['/', '/cluster', '/primary', '/replica', '/no/such/page.js', '/api/no-such-route'];
  return [...(await Promise.all(calls)), ...pages.map((path) => wire('GET', path, {}, null))];
}

function wire(method: string, path: string, headers: Record<string, string>, body: string | null): string {
  const all = {
    host: 'panel',
    ...(body === null ? {} : { 'content-length': String(Buffer.byteLength(body)) }),
    ...(method === 'GET' ? {} : { 'content-type': 'application/json' }),
    ...headers,
  };
  const lines = Object.entries(all).map(([name, value]) => `${name}: ${value}`);
  return `${method} ${path} HTTP/1.1\r\n${lines.join('\r\n')}\r\n\r\n${body ?? ''}`;
}
