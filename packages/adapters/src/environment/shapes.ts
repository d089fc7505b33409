/**
 * Schemas for the environment variables. An error message never repeats the value, because the value may contain a
 * password.
 */
import path from 'node:path';
import ipaddr from 'ipaddr.js';
import { parse as parseConnectionString } from 'pg-connection-string';
import { z } from 'zod';
import { normalizeAddress, withoutBrackets } from '@proxpanel/contracts/values/address';
import { parseSwitch } from '@proxpanel/contracts/values/switch';
import { normalizeTyped } from '@proxpanel/contracts/values/text';

/** Thrown for a bad value. The panel then does not start, and prints only this one line (docs/settings.md#environment). */
export class EnvironmentFault extends Error {
  readonly variable: string;

  constructor(variable: string, sentence: string) {
    super(`${variable} ${sentence}.`);
    this.name = 'EnvironmentFault';
    this.variable = variable;
  }
}

/** Returns the checked value of a variable; null when it is absent or empty. */
export function read<T>(env: NodeJS.ProcessEnv, variable: string, schema: z.ZodType<T, string>): T | null {
  const text = env[variable]?.trim() ?? '';
  if (text === '') return null;
  const result = schema.safeParse(text);
  if (result.success) return result.data;
  throw new EnvironmentFault(variable, result.error.issues[0]?.message ?? 'is not valid');
}

export function readRequired<T>(env: NodeJS.ProcessEnv, variable: string, schema: z.ZodType<T, string>): T {
  const value = read(env, variable, schema);
  if (value === null) throw new EnvironmentFault(variable, 'is missing');
  return value;
}

/** Returns a secret unchanged, because white space may be part of it; null when it is absent or empty. */
export function readSecret(env: NodeJS.ProcessEnv, variable: string): string | null {
  const value = env[variable];
  return value === undefined || value === '' ? null : value;
}

const DIGITS = /^\d{1,15}$/;

export const encryptionKey = z
  .string()
  .trim()
  .regex(/^[0-9a-f]{64}$/i, 'must be 64 hexadecimal characters, such as `openssl rand -hex 32` prints')
  .transform((key) => key.toLowerCase());

export const text = z.string();
export const version = z.string().max(50, 'may have at most 50 characters');

export const integer = z.string().overwrite(normalizeTyped).regex(DIGITS, 'must be a whole number').transform(Number);

export const port = integer.refine((value) => value >= 1 && value <= 65_535, 'must be a port from 1 to 65535');

export const hookTimeout = integer.refine((value) => value >= 1_000 && value <= 600_000, 'must be from 1000 to 600000');

export const leaseTtl = integer.refine(
  (value) => value >= 3_000 && value % 1_000 === 0,
  'must be whole seconds in milliseconds, at least 3000',
);

export const boolean = z.string().transform(parseSwitch).pipe(z.boolean('must be true or false'));

export const logLevel = z
  .string()
  .toLowerCase()
  .pipe(
    z.enum(['trace', 'debug', 'info', 'warn', 'error', 'fatal', 'silent'], {
      error: 'must be one of trace, debug, info, warn, error, fatal, silent',
    }),
  );

/** The path is made absolute, because a service may run in any working directory. */
export const directory = z.string().transform((value) => path.resolve(value));

/** A host name or an IP address. Brackets around an IPv6 address are removed. */
export const hostName = z
  .string()
  .transform((value) => withoutBrackets(normalizeAddress(value)))
  .refine((value) => isHost(value), 'must be a host name or an IP address, without scheme and port');

/** IP addresses and networks, separated by commas. */
export const networkList = z
  .string()
  .transform((list) => list.split(',').map((part) => normalizeAddress(part)))
  .refine(
    (list) => list.every((part) => ipaddr.isValid(part) || ipaddr.isValidCIDR(part)),
    'must be IP addresses or networks such as 10.0.0.0/24, separated by commas',
  );

function isHost(value: string): boolean {
  if (value.includes(':')) return URL.canParse(`http://[${value}]`);
  return value.length <= 253 && /^[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$/.test(value);
}

function isHttpUrl(value: string): boolean {
  if (!URL.canParse(value)) return false;
  const { protocol, username, password, search, hash } = new URL(value);
  return /^https?:$/.test(protocol) && `${username}${password}${search}${hash}` === '';
}

/** A slash at the end is removed. */
export const baseUrl = z
  .string()
  .overwrite(normalizeAddress)
  .refine((value) => isHttpUrl(value), 'must be an http or https URL without a login')
  .transform((value) => value.replace(/\/+$/, ''));

export const urlList = z
  .string()
  .transform((value) => value.split(',').map((part) => normalizeAddress(part).replace(/\/+$/, '')))
  .refine((urls) => urls.every((url) => isHttpUrl(url)), 'must be http or https URLs separated by commas');

export const postgresUrl = z
  .string()
  .refine(
    (value) => /^postgres(ql)?:\/\//.test(value) && postgresPort(value) !== null,
    'must be a PostgreSQL URL like postgres://user:password@host:5432/database',
  );

export const redisUrl = z
  .string()
  .refine(
    (value) => /^rediss?:\/\//.test(value) && URL.canParse(value) && new URL(value).hostname !== '',
    'must be a Redis URL like redis://default:password@host:6379',
  );

/** The port of a URL that `postgresUrl` has accepted. */
export function postgresPortOf(url: string): number {
  return postgresPort(url) ?? 5432;
}

/** The database of a URL that `postgresUrl` has accepted. If the URL names none, PostgreSQL uses the user's name. */
export function databaseNameOf(url: string): string {
  const { database, user } = parseConnectionString(url);
  return database || user || 'postgres';
}

/** The host of a URL that `postgresUrl` has accepted, or the directory of its socket. */
export function databaseHostOf(url: string): string {
  return withoutBrackets(parseConnectionString(url).host || 'localhost');
}

function postgresPort(url: string): number | null {
  try {
    const written = parseConnectionString(url).port;
    if (written === null || written === undefined || written === '') return 5432;
    return DIGITS.test(written) && Number(written) >= 1 && Number(written) <= 65_535 ? Number(written) : null;
  } catch {
    // Drop the library's message: it quotes the URL with its password.
    return null;
  }
}

/** The port of a URL that `redisUrl` has accepted. */
export function redisPortOf(url: string): number {
  const written = new URL(url).port;
  return written === '' ? 6379 : Number(written);
}
