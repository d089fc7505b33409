/** Removes the secrets of a server from texts that leave it. */
import { secretVariables, type Variables } from '../variables.ts';

/** Names of fields in node.json whose values are secret, with everything inside them. */
const SECRET_FIELD = /secret|password|private_key|sha256|token|redis_users/;
/** A shorter text could be part of any word. No secret that the panel makes is shorter. */
const SHORTEST = 6;

/** Returns every secret that node.json and the environment contain, the longest first. */
export function secretsOf(nodeFile: unknown, variables: Variables): string[] {
  // The private keys are two keys with a dot between them. Do not split variables: parts of a host's name are no secrets.
  const inFile = stringsOf(nodeFile, false).flatMap((text) => [text, ...text.split('.')]);
  const found = [...inFile, ...Object.values(secretVariables(variables)).flatMap(partsOfVariable)];
  // In JSON, some characters have a backslash.
  const parts = found.flatMap((text) => [text, JSON.stringify(text).slice(1, -1)]);
  return [...new Set(parts.filter((text) => text.length >= SHORTEST))].toSorted((a, b) => b.length - a.length);
}

function stringsOf(value: unknown, isSecret: boolean): string[] {
  if (typeof value === 'string') return isSecret ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => stringsOf(inner, isSecret || SECRET_FIELD.test(name)));
}

/** A URL contains the password as it is written there. PostgreSQL and its log have it decoded. */
function partsOfVariable(value: string): string[] {
  const passwords = [...value.matchAll(/:\/\/[^/@\s]*?:([^/\s]*)@/g)].map(([, password = '']) => password);
  return [value, ...passwords, ...passwords.map(decoded)];
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // It has a percent sign that is no code. So it is its own decoded form.
    return text;
  }
}

/** Returns the text without these secrets. */
export function hideSecrets(text: string, secrets: readonly string[]): string {
  return secrets.reduce((left, secret) => left.replaceAll(secret, '(hidden)'), text);
}

/** The panel prints the first admin's password once, and nothing else stores it. So such lines are left out. */
export function withoutPasswordLines(log: string): string {
  return log
    .split('\n')
    .filter((line) => !/password/i.test(line))
    .join('\n');
}
