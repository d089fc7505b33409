/** Describes what the sources of one version offer to programs, and what they store. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { describeCommands } from './describe-commands.ts';
import { describeEnvironment } from './describe-environment.ts';
import { importFrom } from './releases.ts';
import type { Schema } from './schema-differences.ts';

/** `reads`: what a version accepts. `writes`: what it makes of that, with all defaults. */
export type Shape = Readonly<Record<'reads' | 'writes', Schema>>;

export interface Route extends Pick<Endpoint, 'access' | 'bytes'> {
  readonly body: Shape;
  readonly query: Shape;
  readonly reply: Shape;
}

export interface Interface {
  /** Key: method and path. */
  readonly routes: Readonly<Record<string, Route>>;
  readonly error: Shape;
  readonly stored: Readonly<Record<string, Shape>>;
  /** Statements that must stay true, by their topic. */
  readonly facts: Readonly<Record<'api' | 'commands' | 'environment', readonly string[]>>;
}

const CONTRACTS = 'packages/contracts/src';

/** Older releases have no folders by topic. */
const contract = (topic: string, name: string): string[] => [
  `${CONTRACTS}/${topic}/${name}.ts`,
  `${CONTRACTS}/${name}.ts`,
];

/** The schemas of stored data, and their files. */
const STORED: Readonly<Record<string, readonly string[]>> = {
  nodeFile: ['packages/cluster/src/ports/node-file.ts', 'apps/bff/src/cluster/node-file.ts'],
  clusterSettings: contract('cluster', 'settings'),
  clusterEvent: contract('cluster', 'events'),
  operation: contract('cluster', 'operations'),
  uploads: contract('panel', 'uploads'),
  signIn: contract('accounts', 'sessions'),
  checklist: contract('cluster', 'checklist'),
  lostRow: contract('cluster', 'lost-rows'),
  lostRowList: contract('cluster', 'lost-rows'),
  nightlyBackup: contract('cluster', 'backup'),
  storedToken: contract('accounts', 'api-tokens'),
  ledger: contract('cluster', 'notification-ledger'),
  channel: contract('cluster', 'notifications'),
  targetRow: ['packages/cluster/src/ports/notifier-ports.ts'],
  hookState: ['packages/cluster/src/ports/hook-ports.ts'],
};

/** The API is read from the endpoint table. It is the source of the OpenAPI description, which lacks roles and sizes. */
export async function describeInterface(tree: string): Promise<Interface> {
  const { endpoints } = await importFrom<{ endpoints: Record<string, Endpoint> }>(
    tree,
    ...contract('api', 'endpoints'),
  );
  const { errorReplySchema, errorStatusByCode } = await importFrom<{
    errorReplySchema: z.ZodType;
    errorStatusByCode: Record<string, number>;
  }>(tree, `${CONTRACTS}/error-codes.ts`, `${CONTRACTS}/fault.ts`);
  const api = Object.entries(errorStatusByCode).map(([code, status]) => `${code} has status ${String(status)}`);
  const routes: Record<string, Route> = {};
  for (const [name, { method, path, body, query, reply, ...endpoint }] of Object.entries(endpoints)) {
    const { access, bytes, successStatus = 200, replyType = 'JSON' } = endpoint;
    const shapes = { body: shapeOf(body), query: shapeOf(query), reply: shapeOf(reply) };
    routes[`${method} ${path}`] = { access, ...(bytes && { bytes }), ...shapes };
    api.push(`${method} ${path} is ${name}, and answers ${String(successStatus)} ${replyType}`);
    api.push(...(bytes?.types ?? []).map((type) => `${method} ${path} takes ${type}`));
  }
  const facts = { api, commands: await describeCommands(tree), environment: await describeEnvironment(tree) };
  return { routes, error: shapeOf(errorReplySchema), stored: await describeStored(tree), facts };
}

async function describeStored(tree: string): Promise<Interface['stored']> {
  const stored: Record<string, Shape> = {};
  for (const [name, paths] of Object.entries(STORED)) {
    if (!paths.some((path) => existsSync(join(tree, path)))) continue;
    const schema = (await importFrom<Record<string, z.ZodType>>(tree, ...paths))[`${name}Schema`];
    if (schema !== undefined) stored[name] = shapeOf(schema);
  }
  return stored;
}

export function shapeOf(schema: z.ZodType = z.object({})): Shape {
  const describe = (io: 'input' | 'output') => z.toJSONSchema(schema, { io, unrepresentable: 'any' }) as Schema;
  return { reads: describe('input'), writes: describe('output') };
}
