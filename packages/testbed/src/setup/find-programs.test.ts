import { chmodSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findPostgres, findRedis } from './find-programs.ts';

/** Returns a directory of programs that print these texts. */
function directoryWith(programs: Record<string, string>) {
  const directory = realpathSync(mkdtempSync(join(tmpdir(), 'proxpanel programs-')));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  chmodSync(directory, 0o755);
  for (const [name, text] of Object.entries(programs)) {
    writeFileSync(join(directory, name), `#!/bin/sh\necho '${text}'\n`, { mode: 0o755 });
  }
  return directory;
}

// No machine has version 99, so only these directories can have it.
const postgresOf = (version: string) =>
  directoryWith({
    postgres: `postgres (PostgreSQL) ${version} (Homebrew)`,
    initdb: '',
    pg_ctl: '',
    pg_basebackup: '',
    pg_rewind: '',
    psql: '',
  });

test('PostgreSQL is found in the PATH, behind a link, and by pg_config', () => {
  const [binDirectory, linked] = [postgresOf('99.1'), directoryWith({})];
  symlinkSync(join(binDirectory, 'postgres'), join(linked, 'postgres'));
  for (const directory of [binDirectory, linked, directoryWith({ pg_config: binDirectory })]) {
    expect(findPostgres(['99'], [directory])).toEqual({ version: '99', binDirectory });
  }
});

test('another version and a client without its server are passed over', () => {
  const useless = [postgresOf('14.9'), directoryWith({ pg_config: directoryWith({ psql: '' }) })];
  expect(findPostgres(['99'], useless)).toBeUndefined();
  expect(findPostgres(['99'], [...useless, postgresOf('99.1')])?.version).toBe('99');
});

test('Valkey takes the place of a Redis that is too old', () => {
  const old = directoryWith({ 'redis-server': 'Redis server v=6.0.16 sha=00000000:0' });
  const valkey = directoryWith({ 'valkey-server': 'Valkey server v=8.1.1 sha=00000000:0' });
  expect(findRedis([old])).toBeUndefined();
  expect(findRedis([old, valkey])).toBe(join(valkey, 'valkey-server'));
});
