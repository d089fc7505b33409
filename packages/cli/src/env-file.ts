/**
 * The only parser and writer of the settings file (docs/install.md#the-settings-file). Neither systemd's nor Node's will do:
 * systemd drops a line with `export`, and Node, like dotenv, cuts a password at `#`.
 */

const QUOTED = String.raw`'[^']*'|"(?:[^"\\]|\\[^])*"`;
const BLANK = String.raw`[^\S\n]`;
/** A value is quoted, and may then have several lines; or it is bare. A comment needs a blank before it, as in a shell. */
const ASSIGNMENT = new RegExp(
  String.raw`^${BLANK}*(?:export${BLANK}+)?(?<name>[A-Za-z_]\w*)${BLANK}*=` +
    String.raw`(?:${BLANK}*(?<quoted>(?:${QUOTED})+)(?:#.*)?|(?<bare>(?:\\[^]|[^\\\n])*?))` +
    String.raw`(?<comment>${BLANK}+#.*)?${BLANK}*\n`,
  'gm',
);

interface Assignment {
  readonly name: string;
  readonly quoted?: string;
  readonly bare?: string;
  readonly comment?: string;
}

/** Returns the text of a file in UTF-8, or in UTF-16 with a byte order mark, as editors on Windows save it. */
export function decodeEnvFile(bytes: Uint8Array): string {
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}

/** Returns the variables. Of several lines with one name, the last counts. Other lines have no effect. */
export function parseEnvFile(text: string): Record<string, string> {
  const found = [...withLineFeeds(text).matchAll(ASSIGNMENT)].map(({ groups }) => groups as unknown as Assignment);
  return Object.fromEntries(found.map((assignment) => [assignment.name, valueOf(assignment)]));
}

/** Returns the number and first word of each line, except blank lines, comments and the further lines of a value. */
export function listStatements(text: string): { line: number; name: string; isAssignment: boolean }[] {
  const whole = withLineFeeds(text);
  const other = String.raw`^${BLANK}*(?=[^\s#;])(?:export${BLANK}+)?(?<word>[\w-]*).*`;
  return [...whole.matchAll(new RegExp(`${ASSIGNMENT.source}|${other}`, 'gm'))].map(({ index, groups = {} }) => ({
    line: whole.slice(0, index).split('\n').length,
    name: groups['name'] ?? groups['word'] ?? '',
    isAssignment: groups['name'] !== undefined,
  }));
}

/** Returns lines that systemd reads as `parseEnvFile` does. */
export function formatEnvFile(variables: Readonly<Record<string, string>>): string {
  return Object.entries(variables)
    .map(([name, value]) => `${name}=${quote(value)}\n`)
    .join('');
}

/** Sets each variable in its own line, or else at the end. Comments and other lines stay. */
export function withVariables(text: string, variables: Readonly<Record<string, string>>): string {
  const wanted = new Map(Object.entries(variables));
  const missing = new Map(wanted);
  const changed = withLineFeeds(text).replaceAll(ASSIGNMENT, (line, ...rest: unknown[]) => {
    const { name, comment } = rest.at(-1) as Assignment;
    const value = wanted.get(name);
    if (value === undefined) return line;
    missing.delete(name);
    // To systemd, a comment behind a value is a part of it.
    return `${comment === undefined ? '' : `${comment.trim()}\n`}${name}=${quote(value)}\n`;
  });
  return changed + formatEnvFile(Object.fromEntries(missing));
}

/** Also ends the last line, and a continuation in it, so that a line can be added. */
function withLineFeeds(text: string): string {
  return text
    .replaceAll(/\r\n?/g, '\n')
    .replace(/[^\n]$/, '$&\n')
    .replace(/\\\n$/, '$&\n');
}

function valueOf({ quoted, bare = '' }: Assignment): string {
  const unescape = (_: string, character: string): string => (character === '\n' ? '' : character);
  if (quoted === undefined) return bare.trimStart().replaceAll(/\\([^])/g, unescape);
  return quoted.replaceAll(new RegExp(QUOTED, 'g'), (part) =>
    part.startsWith("'") ? part.slice(1, -1) : part.slice(1, -1).replaceAll(/\\(["\\$`\n])/g, unescape),
  );
}

function quote(value: string): string {
  if (/^[^\s"'\\#$`]*$/.test(value)) return value;
  // Older panels do not understand a backslash before a quote. A text in single quotes needs no backslash.
  return /["\\]/.test(value) && !value.includes("'") ? `'${value}'` : `"${value.replace(/["\\]/g, '\\$&')}"`;
}
