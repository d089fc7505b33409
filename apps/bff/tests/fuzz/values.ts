/**
 * Makes random values for a schema of the endpoint table. Most of them have the right form, so that a request gets past the
 * first check. Some are wrong, too large, or known to be difficult.
 *
 * fast-check makes the values, so a seed always gives the same ones. Its bridge to zod does not know zod 4. So this file reads
 * the JSON schema that zod itself writes.
 */
import * as fc from 'fast-check';
import { z } from 'zod';

/** The parts of a JSON schema that zod writes for our schemas. */
interface JsonSchema {
  readonly type?: string;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly pattern?: string;
  readonly format?: string;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: number;
  readonly items?: JsonSchema;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
}

const longText = 'x'.repeat(50_000);
/** Times that are valid in ISO 8601, or nearly, and lie at the edges of what JavaScript and PostgreSQL can store. */
const edgeTimes = [
  ...[
    '9999-12-31T23:59:59-14:00',
    '9999-12-31T23:59:59.999999999Z',
    '0001-01-01T00:00:00+14:00',
    '0000-01-01T00:00:00Z',
  ],
  ...['1969-12-31T23:59:59Z', '2026-02-30T00:00:00Z', '2026-06-30T23:59:60Z', '2024-02-29T24:00:00Z'],
  ...['+275760-09-13T00:00:00Z', '-271821-04-20T00:00:00Z', '2026-12-23', 'infinity', 'now'],
];
const hostileTexts = [
  ...[
    '',
    ' ',
    '\u0000',
    'a\u0000b',
    '\ud800',
    '\udfff\ud800',
    '\u202egnp.exe',
    '\u2028',
    '\ufeff',
    '\u00e9\u0301',
    '💥',
  ],
  ...["' OR 1=1 --", "'; DROP TABLE users; --", '$1', '%', '%%%', '\\', '"', '=1+1', '\uff1d1+1', '`id`', '$(id)'],
  ...[
    '../../etc/passwd',
    '/dev/stdin',
    'javascript:alert(1)',
    'http://127.0.0.1:1/',
    'http://[::1',
    '::1',
    '0.0.0.0/0',
  ],
  ...[
    'all',
    'samenet',
    '.example.com',
    '__proto__',
    'constructor',
    'null',
    'NaN',
    '-0',
    '1e400',
    '9'.repeat(400),
    longText,
  ],
  ...edgeTimes,
];
const hostileNumbers = [
  ...[0, -0, -1, 0.1, 1e-7, 2 ** 31 - 1, 2 ** 31, 2 ** 32, 2 ** 53 - 1, 2 ** 53, 2 ** 63, -(2 ** 63), 1e300, -1e300],
];
const deepList = JSON.parse(`${'['.repeat(2_000)}${']'.repeat(2_000)}`) as unknown;

/** Values of any type that no schema expects. */
export const hostile: fc.Arbitrary<unknown> = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom(...hostileTexts) },
  { weight: 3, arbitrary: fc.constantFrom(...hostileNumbers) },
  { weight: 2, arbitrary: fc.constantFrom<unknown>(null, true, false, [], {}, [[]], { length: 1e9 }, deepList) },
  { weight: 1, arbitrary: fc.string({ unit: 'binary' }) },
  { weight: 1, arbitrary: fc.jsonValue() },
);

/** Returns values for this schema. Each value in them is hostile instead with a small probability. */
export function valuesOf(schema: z.ZodType): fc.Arbitrary<unknown> {
  return spoiled(z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' }) as JsonSchema);
}

function spoiled(schema: JsonSchema): fc.Arbitrary<unknown> {
  return fc.oneof({ weight: 14, arbitrary: right(schema) }, { weight: 1, arbitrary: hostile });
}

function right(schema: JsonSchema): fc.Arbitrary<unknown> {
  const choices = schema.anyOf ?? schema.oneOf;
  if (choices !== undefined) return fc.oneof(...choices.map(right));
  if (schema.const !== undefined) return fc.constant(schema.const);
  if (schema.enum !== undefined) return fc.constantFrom(...schema.enum);
  switch (schema.type) {
    case 'string':
      return textOf(schema);
    case 'integer':
      return fc.oneof(integerOf(schema), fc.integer({ min: 1, max: 5 }));
    case 'number':
      return fc.double({ min: schema.minimum ?? -1e12, max: schema.maximum ?? 1e12, noNaN: true });
    case 'boolean':
      return fc.boolean();
    case 'null':
      return fc.constant(null);
    case 'array':
      return fc.array(spoiled(schema.items ?? {}), { maxLength: 4 });
    case 'object':
      return objectOf(schema);
    default:
      return fc.jsonValue({ maxDepth: 2 });
  }
}

function integerOf({ minimum, maximum, exclusiveMinimum }: JsonSchema): fc.Arbitrary<number> {
  const lowest = minimum ?? (exclusiveMinimum === undefined ? Number.MIN_SAFE_INTEGER : exclusiveMinimum + 1);
  return fc.maxSafeInteger().map((number) => Math.max(lowest, Math.min(maximum ?? Number.MAX_SAFE_INTEGER, number)));
}

function textOf({ pattern, format, minLength = 0, maxLength = 200 }: JsonSchema): fc.Arbitrary<string> {
  if (format === 'date-time') {
    const min = new Date('0001-01-01T00:00:00Z');
    const times = fc.date({ min, max: new Date('9999-12-31T23:59:59Z'), noInvalidDate: true });
    return fc.oneof(
      times.map((time) => time.toISOString()),
      fc.constantFrom(...edgeTimes),
    );
  }
  if (format === 'uuid') return fc.uuid();
  if (format === 'uri') return fc.oneof(fc.webUrl(), fc.constant('http://127.0.0.1:1'));
  // fast-check knows no lookaheads. A host's name has one.
  if (pattern !== undefined && !pattern.includes('(?=')) return fc.stringMatching(new RegExp(pattern));
  const length = { minLength, maxLength };
  return fc.oneof(fc.string(length), fc.string({ ...length, unit: 'grapheme' }), fc.stringMatching(/^[a-z]{1,8}$/));
}

function objectOf({ properties, additionalProperties }: JsonSchema): fc.Arbitrary<unknown> {
  if (properties === undefined) {
    const values = typeof additionalProperties === 'object' ? additionalProperties : {};
    return fc.dictionary(fc.string(), spoiled(values), { maxKeys: 4 });
  }
  const fields = Object.fromEntries(Object.entries(properties).map(([name, schema]) => [name, spoiled(schema)]));
  return fc.oneof(
    { weight: 8, arbitrary: fc.record(fields) },
    { weight: 3, arbitrary: fc.record(fields, { requiredKeys: [] }) },
    { weight: 1, arbitrary: fc.record({ ...fields, unexpected: hostile }) },
  );
}
