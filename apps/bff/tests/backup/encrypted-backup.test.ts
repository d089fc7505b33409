/** Tests the files of encrypted backups with the real age, and without a server (docs/backup.md#encryption). */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '@proxpanel/testbed/paths';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runBackupScript } from '../compatibility/nightly-backup.ts';
import { recordedPath } from '../compatibility/releases.ts';

const directory = mkdtempSync(join(tmpdir(), 'encrypted-backup-'));
const sh = (script: string) =>
  runBackupScript(root, `VERSION=99 MAX_STEP_SECONDS=60 LOCK=$PWD/lock; umask 077\n${script}`, directory);
let key: string;
let recipient: string;

async function outputOf(script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await sh(script);
  expect({ exitCode, stderr }).toEqual({ exitCode: 0, stderr: '' });
  return stdout.trim();
}

async function refusalOf(script: string): Promise<string> {
  const { exitCode, stdout, stderr } = await sh(script);
  expect(exitCode).toBe(1);
  expect(stdout + stderr).not.toContain(key.slice(20, 40));
  return stderr;
}

beforeAll(async () => {
  recipient = await outputOf(`
    for name in key other; do age-keygen -o $name 2>/dev/null; done
    gunzip <'${recordedPath('ff7b3c7b', 'nightly.tar.gz')}' >clear.tar
    encrypt_archive clear.tar . "$(age-keygen -y key)"
    age-keygen -y key`);
  key = await outputOf('tail -1 key');
}, 60_000);

afterAll(() => {
  rmSync(directory, { recursive: true });
});

test('only the manifest can be read without the key, and everything with it', async () => {
  const stored = readFileSync(join(directory, 'backup.tar'), 'latin1');
  expect(stored).toMatch(new RegExp(`format_version=2\npostgres_version=15\n[^\0]*recipient=${recipient}\n`));
  expect(stored).not.toMatch(/PGDMP|CREATE ROLE|public\.subscribers/);
  await outputOf(`read_keys key; check_archive backup.tar
    for name in "\${CONTENTS[@]}"; do cmp <(member backup.tar $name) <(member clear.tar $name); done`);
});

test.each<[string, () => string | Buffer]>([
  ["Notepad's UTF-16", () => Buffer.from(`\ufeff${key}\r\n`, 'utf16le')],
  ['a byte order mark and CRLF', () => `\ufeff# مفتاح\r\n\r\n${key}\r\n`],
  ['a label, quotes and spaces', () => `  Backup key:\u00a0“${key}” \t`],
  ['a wrapped line in lower case', () => `${key.slice(0, 40)}\n${key.slice(40)}`.toLowerCase()],
  ['a former key too', () => `${readFileSync(join(directory, 'other'), 'utf8')}${key}\n`],
])('a key file with %s is read', async (_name, text) => {
  writeFileSync(join(directory, 'saved'), text());
  expect(await outputOf('read_keys saved; member backup.tar rows.txt')).toContain('public.subscribers');
});

test.each([
  ['check_archive backup.tar', 'is encrypted. Add --key FILE'],
  ['read_keys other; check_archive backup.tar', 'The key does not open backup.tar'],
  ['read_keys missing', 'There is no key file missing'],
  ['read_keys <(age-keygen -y key)', 'has no key'],
  ['read_keys <(tail -1 key | cut -c -70)', 'is incomplete'],
  ['read_keys <(tail -1 key | sed "s/Q$/P/; t; s/.$/Q/")', 'has a wrong character'],
  ['read_keys <(age -r "$(age-keygen -y other)" key)', 'is itself encrypted'],
  ['head -c -20K backup.tar >short; check_archive short', 'truncated or damaged: database.dump.age'],
  ['require_usable_recipient "$(age-keygen -y key | sed "s/q$/p/; t; s/.$/q/")"', 'is no recipient'],
  ['want_recipient off', 'is no recipient'],
])('%s is refused', async (script, reason) => {
  expect(await refusalOf(script)).toContain(reason);
});

test('backups from before the key are pruned only once it is proven', async () => {
  const leftWith = (proven: string) =>
    outputOf(`SERVER=dc1 RECIPIENT=${recipient} PROVEN=${proven}
      SYSTEM_IDENTIFIER=$(manifest_number clear.tar system_identifier)
      cd "$(mktemp -d -p .)"
      ln ../clear.tar proxpanel-20200101T000000Z-dc1.tar
      for year in 2021 2022; do ln ../backup.tar proxpanel-\${year}0101T000000Z-dc1.encrypted.tar; done
      prune 1; ls | cut -c 11-14 | paste -s`);
  expect(await leftWith('')).toBe('2020\t2022');
  expect(await leftWith(recipient)).toBe('2022');
});

test('a directory of encrypted backups takes clear ones only after --no-encrypt', async () => {
  const open = (stored: string) =>
    `DIRECTORY=$PWD/marked STORED=${stored}; RECIPIENT=\${STORED#off}; open_directory; say "keep $KEEP"`;
  await outputOf('mkdir marked; echo 30 >"marked/$MARKER"');
  expect(await outputOf(`${open(recipient)}; test -d "$MARKER"`)).toContain('keep 30');
  expect(await refusalOf(open(''))).toContain('were encrypted, but this cluster has no recipient');
  expect(await outputOf(`${open('off')}; cat "$MARKER"`)).toMatch(/not encrypted[^]*keep 30\n30$/);
});

// On CIFS, another process cannot read a locked file, and took the directory for not mounted.
test('a running backup locks nothing in the directory, and a second one waits', async () => {
  const running = `DIRECTORY=$PWD/shared STORED='' RECIPIENT=''
    mkdir -p shared; echo 7 >"shared/$MARKER"; take_lock; open_directory`;
  await outputOf(`${running}; flock --nonblock "$MARKER" true`);
  expect(await refusalOf(`${running}; LOCKED='' MAX_STEP_SECONDS=0 take_lock`)).toContain(
    'An earlier backup is still running',
  );
});
