/** Makes random requests for the rows of the endpoint table. */
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import * as fc from 'fast-check';
import { hostile, valuesOf } from './values.ts';

export interface FuzzRequest {
  readonly name: EndpointName;
  readonly method: Endpoint['method'];
  /** With the query. */
  readonly path: string;
  /** null: no body. */
  readonly body: string | null;
  readonly mediaType: string;
}

/**
 * A right request to one of these would end the test's server or what it tests: main would shut its writes, or its cluster
 * would end. So these get only bodies that have no right form.
 */
const ending: readonly EndpointName[] = [
  ...(['disband', 'leave', 'demote', 'promote', 'setupSecondary', 'rejoin', 'claimMain', 'installUpdate'] as const),
  ...([
    'changeAddress',
    'logout',
    'endOtherSessions',
    'rotateSecret',
    'farewell',
    'announce',
    'takeRotation',
    'join',
    'takeUpdate',
  ] as const),
  ...(['removeNode', 'changeSettings'] as const),
  // The server would send to the random hosts that these store.
  'createChannel',
  'changeChannel',
  'setHeartbeatUrl',
];

const wrongBodies = ['[]', '7', '"text"', '{"unexpected":1', '{"__proto__":{"a":1}}x', '\u0000'];
const mediaTypes = ['application/json; charset=utf-16', 'text/plain', 'application/x-www-form-urlencoded', ''];

/** Returns requests to all endpoints for which `isWanted` is true, each as often as the others. */
export function requestsTo(isWanted: (endpoint: Endpoint) => boolean): fc.Arbitrary<FuzzRequest> {
  const names = (Object.keys(endpoints) as EndpointName[]).filter((name) => isWanted(endpoints[name]));
  return fc.oneof(...names.map(requestsOf));
}

function requestsOf(name: EndpointName): fc.Arbitrary<FuzzRequest> {
  const endpoint: Endpoint = endpoints[name];
  const { method } = endpoint;
  return fc.record({
    name: fc.constant(name),
    method: fc.constant(method),
    path: fc
      .tuple(pathOf(endpoint, ending.includes(name)), queryOf(endpoint))
      .map(([path, query]) => `${path}${query}`),
    body: bodyOf(name, endpoint),
    mediaType: fc.oneof(
      {
        weight: ending.includes(name) ? 1e9 : 40,
        arbitrary: fc.constant(endpoint.bytes?.types[0] ?? 'application/json'),
      },
      { weight: 1, arbitrary: fc.constantFrom(...mediaTypes) },
    ),
  });
}

/** `isEnding`: take no number that a server of the test has. */
function pathOf({ path }: Endpoint, isEnding: boolean): fc.Arbitrary<string> {
  const parts = path.split('/').map((part): fc.Arbitrary<string> => {
    if (!part.startsWith(':')) return fc.constant(part);
    return fc.oneof(
      { weight: 6, arbitrary: fc.integer({ min: isEnding ? 900 : 1, max: isEnding ? 999 : 5 }).map(String) },
      {
        weight: 1,
        arbitrary: fc.constantFrom('%zz', '%00', '%ff', '..%2f..', '-1', '1.5', '99999999999', 'logo', 'favicon'),
      },
      { weight: 1, arbitrary: hostile.map(inAddress) },
    );
  });
  return fc.tuple(...parts).map((chosen) => chosen.join('/'));
}

function queryOf({ query }: Endpoint): fc.Arbitrary<string> {
  if (query === undefined) return fc.constant('');
  return valuesOf(query).map((values) => {
    const pairs = typeof values === 'object' && values !== null ? Object.entries(values) : [['', values]];
    const given = pairs.filter(([, value]) => value !== undefined);
    return `?${given.map(([key, value]) => `${inAddress(key)}=${inAddress(value)}`).join('&')}`;
  });
}

/** Returns the value as a part of an address. It is short, because Node refuses long addresses before the panel sees them. */
function inAddress(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return encodeURIComponent(text.slice(0, 700).toWellFormed());
}

function bodyOf(name: EndpointName, { body, bytes }: Endpoint): fc.Arbitrary<string | null> {
  const wrong = fc.constantFrom(...wrongBodies);
  if (ending.includes(name)) return wrong;
  if (bytes !== undefined) return fc.string({ unit: 'binary', maxLength: 2_000 });
  if (body === undefined) return fc.constant(null);
  return fc.oneof(
    { weight: 30, arbitrary: valuesOf(body).map((value) => JSON.stringify(value)) },
    { weight: 1, arbitrary: wrong },
  );
}
