/**
 * Creates the OpenAPI description from the endpoint table and its schemas (docs/decisions.md#one-endpoint-table). So the
 * description always fits the endpoints.
 */
import { z } from 'zod';
import { SESSION_COOKIE } from '../accounts/auth.ts';
import type { Endpoint } from './endpoint.ts';
import { endpoints, type EndpointName } from './endpoints.ts';
import { errorReplySchema } from '../fault.ts';
import { MAX_KEY_LENGTH, takesIdempotencyKey } from './idempotency.ts';
import { nameSchemas, type JsonSchema, type NamedSchemas } from './openapi-schemas.ts';
import { scopesFor } from './token-scopes.ts';

const securitySchemes = {
  session: { type: 'apiKey', in: 'cookie', name: SESSION_COOKIE },
  bearer: { type: 'http', scheme: 'bearer', bearerFormat: 'JWT' },
  apiToken: { type: 'http', scheme: 'bearer', description: 'An API token with the named scope.' },
  clusterToken: {
    type: 'apiKey',
    in: 'header',
    name: 'X-Cluster-Token',
    description: 'A short-lived proof of the cluster secret; only servers can make one.',
  },
};

const signedIn = [{ session: [] }, { bearer: [] }];
const securityByAccess: Record<Endpoint['access'], readonly Record<string, never[]>[]> = {
  everyone: [],
  user: signedIn,
  seller: signedIn,
  viewer: signedIn,
  admin: signedIn,
  server: [{ clusterToken: [] }],
  script: [{ bearer: [] }],
};

interface Tag {
  readonly name: string;
  readonly description: string;
  readonly has: (endpoint: Endpoint) => boolean;
}

const under = (paths: RegExp) => (endpoint: Endpoint) => paths.test(endpoint.path);

/** An endpoint belongs to the first group that has it. */
const TAGS: readonly Tag[] = [
  {
    name: 'Between servers',
    description: 'Signed calls of the members, and the calls of the generated scripts.',
    has: ({ access }) => access === 'server' || access === 'script',
  },
  { name: 'Sign-in', description: 'Sessions, and the own account.', has: under(/^\/api\/auth\//) },
  {
    name: 'Cluster',
    description: 'The status, joining and leaving, switchovers and failovers.',
    has: under(/^\/api\/cluster\//),
  },
  { name: 'Subscribers', description: 'Subscribers, and what they have used.', has: under(/^\/api\/subscribers/) },
  {
    name: 'Network',
    description: 'Services, bandwidth rules and routers.',
    has: under(/^\/api\/(services|bandwidth-rules|nas)/),
  },
  {
    name: 'Selling',
    description: 'Resellers, their payments, and invoices.',
    has: under(/^\/api\/(reseller|invoices)/),
  },
  { name: 'Panel', description: 'People, settings, images, the audit log, and this server itself.', has: () => true },
];

const tagOf = (endpoint: Endpoint): Tag | undefined => TAGS.find(({ has }) => has(endpoint));

interface Schemas {
  readonly bodies: NamedSchemas;
  readonly replies: NamedSchemas;
}

/** Describes the named rows as an OpenAPI 3.1 document. */
export function describeApi(names: readonly EndpointName[], version: string): JsonSchema {
  const [bodies, replies] = [nameSchemas(names, 'body'), nameSchemas(names, 'reply')];
  const paths: Record<string, Record<string, JsonSchema>> = {};
  for (const name of names) {
    const endpoint: Endpoint = endpoints[name];
    const path = endpoint.path.replaceAll(/:(\w+)/g, '{$1}');
    paths[path] = { ...paths[path], [endpoint.method.toLowerCase()]: describeOperation(name, { bodies, replies }) };
  }
  const content = { 'application/json': { schema: replies.refTo(errorReplySchema) } };
  return {
    openapi: '3.1.0',
    info: { title: 'ProxPanel', version, license: { name: 'UNLICENSED', identifier: 'LicenseRef-UNLICENSED' } },
    servers: [{ url: '/', description: 'The server that has sent this description.' }],
    tags: TAGS.map(({ name, description }) => ({ name, description })),
    paths,
    components: {
      securitySchemes,
      schemas: { ...replies.schemas, ...bodies.schemas },
      responses: {
        Refused: { description: 'The call is refused: a sentence and a closed code.', content },
        Failed: { description: 'The server cannot do it now: a sentence and a closed code.', content },
      },
    },
  };
}

function describeOperation(name: EndpointName, { bodies, replies }: Schemas): JsonSchema {
  const endpoint: Endpoint = endpoints[name];
  const reply = endpoint.reply === undefined ? {} : { schema: replies.refTo(endpoint.reply) };
  const replyType = endpoint.replyType ?? (endpoint.reply === undefined ? 'text/plain' : 'application/json');
  return {
    operationId: name,
    summary: endpoint.summary,
    tags: [tagOf(endpoint)?.name],
    security: [...securityByAccess[endpoint.access], ...scopesFor(name).map((scope) => ({ apiToken: [scope] }))],
    parameters: [...pathParameters(endpoint.path), ...queryParameters(endpoint.query), ...headerParameters(endpoint)],
    ...requestBodyOf(endpoint, bodies),
    responses: {
      [String(endpoint.successStatus ?? 200)]: { description: 'Done.', content: { [replyType]: reply } },
      '4XX': { $ref: '#/components/responses/Refused' },
      '5XX': { $ref: '#/components/responses/Failed' },
    },
  };
}

function requestBodyOf({ access, body, bytes }: Endpoint, bodies: NamedSchemas): JsonSchema {
  if (bytes !== undefined) {
    return { requestBody: { required: true, content: Object.fromEntries(bytes.types.map((type) => [type, {}])) } };
  }
  if (body === undefined) return {};
  const type = access === 'script' ? 'application/x-www-form-urlencoded' : 'application/json';
  // If a person or a script sends no body, the server reads an empty object.
  const required = access === 'server' || !body.safeParse({}).success;
  return { requestBody: { required, content: { [type]: { schema: bodies.refTo(body) } } } };
}

function pathParameters(path: string): JsonSchema[] {
  return [...path.matchAll(/:(\w+)/g)].map(([, name]) => ({
    name,
    in: 'path',
    required: true,
    schema: { type: 'string' },
  }));
}

function headerParameters(endpoint: Endpoint): JsonSchema[] {
  if (!takesIdempotencyKey(endpoint)) return [];
  const description = 'For 24 hours, a repeat with the same key changes nothing and gets the first reply.';
  const schema = { type: 'string', minLength: 1, maxLength: MAX_KEY_LENGTH };
  return [{ name: 'Idempotency-Key', in: 'header', required: false, description, schema }];
}

function queryParameters(query: z.ZodType | undefined): JsonSchema[] {
  if (query === undefined) return [];
  const { properties, required } = z.toJSONSchema(query, { io: 'input', unrepresentable: 'any' });
  const requiredNames = Array.isArray(required) ? required : [];
  return Object.entries((properties ?? {}) as Record<string, unknown>).map(([name, schema]) => ({
    name,
    in: 'query',
    required: requiredNames.includes(name),
    schema,
  }));
}
