/** The arguments of `proxpanel-arbiter`, and its token on the way to `proxpanel-setup --arbiter`. Nothing is installed here. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';

const SCRIPTS = join(import.meta.dirname, '../../../../packaging/debian');
const CERTIFICATE = rootCertificates[0] ?? '';
const script = readFileSync(join(SCRIPTS, 'proxpanel-arbiter.sh'), 'utf8');
const functions = /^[^]*^\}$/m.exec(script)?.[0] ?? '';

let directory: string;
let token: string;

function bash(command: string, words: readonly string[], input: string | Buffer = '') {
  const program = `${functions}\nsource "$0"; STATE=.; ${command}`;
  return spawnSync('bash', ['--norc', '-c', program, join(SCRIPTS, 'setup-arbiter.sh'), ...words], {
    cwd: directory,
    input,
    encoding: 'utf8',
  });
}

const print = (...words: readonly string[]) => bash('parse_arguments "$@"; print_token dc1', words);
const read = (input: string | Buffer, file = '') =>
  bash('read_arbiter_token "$1"; echo "$TOKEN_URL $TOKEN_USER $TOKEN_PASSWORD $TOKEN_CERTIFICATE"', [file], input);

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'arbiter-token-'));
  writeFileSync(join(directory, 'arbiter.crt'), CERTIFICATE);
  writeFileSync(join(directory, 'dc1.password'), 'c0ffee\n');
  token = print('203.0.113.9', 'dc1').stdout;
});

afterAll(() => rmSync(directory, { recursive: true }));

test.each<[string, () => string | Buffer]>([
  ['as printed', () => token],
  ['with its name', () => `\ndc1: ${token}\n`],
  ['in a quoted mail', () => `Here:\r\n${token.replaceAll(/.{1,70}/g, '> $&\r\n')}bye`],
  ['in UTF-16', () => Buffer.from(`\uFEFF“${token}”\r\n`, 'utf16le')],
])('a token is read %s, from standard input and from a file', (_form, make) => {
  writeFileSync(join(directory, 'my token'), make());
  for (const { stdout } of [read(make()), read('', 'my token')]) {
    expect(stdout.replaceAll('\n', '')).toBe(`https://203.0.113.9:2379 dc1 c0ffee ${CERTIFICATE.replaceAll('\n', '')}`);
  }
});

test.each<[string, () => ReturnType<typeof read>]>([
  ['no token', () => read('')],
  ['incomplete', () => read(token.slice(0, -20))],
  ['damaged', () => read(token.slice(0, 200) + token.slice(204))],
  ['several tokens', () => read(`dc1: ${token}\ndc2: ${token}`)],
  ['cannot be read', () => read('', 'missing')],
  ['Every user can read arguments', () => read('', token)],
])('a refusal says "%s", and never shows the token', (cause, attempt) => {
  const { status, stderr } = attempt();
  expect(status).toBe(1);
  expect(stderr).toContain(cause);
  expect(stderr).not.toContain(token.slice(0, 20));
});

test.each([
  ['Arbiter.Example.net.', 'https://arbiter.example.net:2379'],
  ['2001:DB8::9', 'https://[2001:db8::9]:2379'],
  ['[2001:db8::9]', 'https://[2001:db8::9]:2379'],
])('the address %s becomes %s', (address, url) => {
  expect(read(print(address, 'dc1').stdout).stdout.split(' ')[0]).toBe(url);
});

test.each([
  [['203.0.113.9'], 'usage:'],
  [['203.0.113.256', 'dc1'], 'neither an IP address nor a host name'],
  [['203.0.113.9:2379', 'dc1'], 'without a port'],
  [['localhost', 'dc1'], 'cannot reach'],
  [['203.0.113.9', 'dc/1'], 'no name of a server'],
  [['203.0.113.9', 'dc1', 'dc1'], 'named twice'],
])('the arguments %j are refused', (words, cause) => {
  const { stdout, stderr } = print(...words);
  expect(stderr).toContain(cause);
  expect(stdout).toBe('');
});
