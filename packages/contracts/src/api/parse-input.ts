/**
 * Checks the input of requests. If something is wrong, the caller gets one clear sentence about the first problem and its
 * place.
 */
import type { ZodError, ZodType, z } from 'zod';
import { Fault } from '../fault.ts';

/** Each wrong value costs some microseconds. The densest valid body is a part of a list of lost rows: 200 kB, at 8 bytes a value. */
const MAX_VALUES = 25_000;
/** Only the first problem is reported. zod sets this option for its own `validate`, which does not say what is wrong. */
const FIRST_PROBLEM: z.core.ParseContextInternal<z.core.$ZodIssue> = { abortEarly: true };

/**
 * Checks input against a schema.
 *
 * @throws Fault INVALID_REQUEST or INVALID_SECRET_FORMAT, with `field`.
 */
export function parseInput<Schema extends ZodType>(
  schema: Schema,
  input: unknown,
  maxValues = MAX_VALUES,
): z.output<Schema> {
  requireFewValues(input, maxValues);
  const result = schema.safeParse(input, FIRST_PROBLEM);
  if (result.success) return result.data;
  throw faultOfZodError(result.error);
}

/** Without recursion, because a body may be nested deeper than the stack. */
function requireFewValues(input: unknown, maxValues: number): void {
  const values = [input];
  for (const value of values) {
    if (typeof value !== 'object' || value === null) continue;
    const inner: unknown[] = Object.values(value);
    if (values.length - 1 + inner.length > maxValues)
      throw new Fault('INVALID_REQUEST', `The body has more than ${String(maxValues)} values.`);
    for (const each of inner) values.push(each);
  }
}

export function faultOfZodError(error: ZodError): Fault {
  const issue = error.issues[0];
  if (issue === undefined) return new Fault('INVALID_REQUEST', 'The request does not have the right shape.');
  const unknownKey = issue.code === 'unrecognized_keys' ? issue.keys[0] : undefined;
  const path = issue.path.map(String).join('.');
  const field = shortened(unknownKey === undefined ? path : [path, unknownKey].filter(Boolean).join('.'));
  const code = field === 'cluster_secret' ? 'INVALID_SECRET_FORMAT' : 'INVALID_REQUEST';
  return new Fault(code, sentenceOf(issue, field), field === '' ? {} : { field });
}

function sentenceOf(issue: z.core.$ZodIssue, field: string): string {
  // The messages of the panel's own schemas are complete sentences. The messages of the library need the field's name at the
  // beginning.
  if (issue.code === 'custom' || issue.message.endsWith('.')) return issue.message;
  const name = field === '' ? 'The body' : field;
  if (issue.code === 'unrecognized_keys') return `There is no field named ${field}.`;
  if (issue.code === 'invalid_type') {
    if (issue.message.endsWith('received undefined')) return `${name} is missing.`;
    return `${name} must be ${withArticle(issue.expected)}.`;
  }
  if (issue.code === 'invalid_value') return `${name} must be one of: ${issue.values.map(String).join(', ')}.`;
  return `${name}: ${issue.message}.`;
}

const typeNames: Record<string, string> = { int: 'whole number', record: 'object', boolean: 'true or false' };

function withArticle(type: string): string {
  const name = typeNames[type] ?? type;
  if (type === 'boolean') return name;
  return `${/^[aeio]/.test(name) ? 'an' : 'a'} ${name}`;
}

/** Shortens a field's name for the reply. A caller may send an unknown field whose name is as long as the whole body. */
function shortened(field: string): string {
  return field.length > 80 ? `${field.slice(0, 80)}…` : field;
}
