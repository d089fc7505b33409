/** The named schemas of the OpenAPI description. Programs that generate a client make one type of each. */
import { z } from 'zod';
import { userSchema } from '../accounts/auth.ts';
import { checklistSchema } from '../cluster/checklist.ts';
import type { Endpoint } from './endpoint.ts';
import { endpoints, type EndpointName } from './endpoints.ts';
import { clusterEventSchema } from '../cluster/events.ts';
import { errorReplySchema } from '../fault.ts';
import { nasSchema } from '../panel/nas.ts';
import { statusNodeSchema } from '../cluster/nodes.ts';
import { operationSchema } from '../cluster/operations.ts';
import { personSchema } from '../accounts/people.ts';
import { reasonSchema, saidSchema } from '../primitives.ts';
import { auditEntrySchema, bandwidthRuleSchema, invoiceSchema, transactionSchema } from '../panel/records.ts';
import { resellerSchema } from '../panel/resellers.ts';
import { serviceSchema } from '../panel/services.ts';
import { clusterSettingsSchema } from '../cluster/settings.ts';
import { clusterStatusSchema } from '../health/status.ts';
import { subscriberSchema } from '../panel/subscribers.ts';
import { verdictSchema } from '../health/verdict.ts';

export type JsonSchema = Record<string, unknown>;

/** The things that replies are made of. Any other reply, and each body, is named after its first endpoint. */
const THINGS: Readonly<Record<string, z.ZodType>> = {
  AuditEntry: auditEntrySchema,
  BandwidthRule: bandwidthRuleSchema,
  Checklist: checklistSchema,
  ClusterEvent: clusterEventSchema,
  ClusterSettings: clusterSettingsSchema,
  ClusterStatus: clusterStatusSchema,
  Error: errorReplySchema,
  Invoice: invoiceSchema,
  Nas: nasSchema,
  Node: statusNodeSchema,
  Operation: operationSchema,
  Person: personSchema,
  Reason: reasonSchema,
  Reseller: resellerSchema,
  Said: saidSchema,
  Service: serviceSchema,
  Subscriber: subscriberSchema,
  Transaction: transactionSchema,
  User: userSchema,
  Verdict: verdictSchema,
};

export interface NamedSchemas {
  readonly schemas: Record<string, JsonSchema>;
  /** Returns the reference to the schema of a body or a reply. */
  refTo(schema: z.ZodType): JsonSchema;
}

const uri = (name: string): string => `#/components/schemas/${name}`;

/** For a record with fixed keys, zod requires the keys, but does not describe them. A generated client would lack them. */
function nameKeysOfRecord({ jsonSchema }: { jsonSchema: z.core.JSONSchema.BaseSchema }): void {
  const { required, properties, additionalProperties: value } = jsonSchema;
  if (required === undefined || properties !== undefined || typeof value !== 'object') return;
  jsonSchema.properties = Object.fromEntries(required.map((key) => [key, value]));
}

/** Describes the bodies as a caller writes them, or the replies as a caller gets them: with all defaults. */
export function nameSchemas(names: readonly EndpointName[], part: 'body' | 'reply'): NamedSchemas {
  const registry = z.registry<{ id: string }>();
  if (part === 'reply') for (const [id, schema] of Object.entries(THINGS)) registry.add(schema, { id });
  for (const name of names) {
    const schema = (endpoints[name] as Endpoint)[part];
    const id = `${name.charAt(0).toUpperCase()}${name.slice(1)}${part === 'body' ? 'Body' : 'Reply'}`;
    if (schema !== undefined && !registry.has(schema)) registry.add(schema, { id });
  }
  const { schemas } = z.toJSONSchema(registry, {
    io: part === 'body' ? 'input' : 'output',
    unrepresentable: 'any',
    uri,
    override: nameKeysOfRecord,
  });
  const described = Object.entries(schemas).map(
    ([name, { $schema: _dialect, $id: _id, ...schema }]) => [name, schema] as const,
  );
  return { schemas: Object.fromEntries(described), refTo: (schema) => ({ $ref: uri(registry.get(schema)?.id ?? '') }) };
}
