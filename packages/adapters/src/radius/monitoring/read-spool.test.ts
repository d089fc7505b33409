import { appendFile, mkdir, mkdtemp, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readHeardRouters, readSpool } from './read-spool.ts';

async function aSpool(): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'proxpanel-spool-'));
  onTestFinished(() => rm(root, { recursive: true }));
  for (const name of ['spool/0', 'spool/1', 'spool/set-aside', 'spool/heard']) {
    await mkdir(join(root, name), { recursive: true });
  }
  return join(root, 'spool');
}

test('later writes do not make a spool younger', async () => {
  const spool = await aSpool();
  const work = join(spool, '0/detail.work');
  await writeFile(join(spool, '0/detail'), 'first');
  await rename(join(spool, '0/detail'), work);
  await appendFile(join(spool, '0/detail'), 'second');
  const later = new Date((await stat(work)).mtimeMs + 600_000);
  for (const path of [work, join(spool, '0/detail')]) await utimes(path, later, later);
  const { bytes, age_ms: ageMs } = await readSpool(spool, later.getTime());
  expect(bytes).toBe(11);
  expect(ageMs).toBeGreaterThan(599_000);
});

test('empty files, other files and records set aside do not wait', async () => {
  const spool = await aSpool();
  await writeFile(join(spool, '0/detail'), '');
  for (const name of ['notes', '1/notes', 'set-aside/a', 'set-aside/b']) await writeFile(join(spool, name), 'text');
  expect(await readSpool(spool, Date.now() + 600_000)).toEqual({ bytes: 0, age_ms: 0, set_aside_records: 2 });
});

test('a clock that was set back gives no negative age', async () => {
  const spool = await aSpool();
  await writeFile(join(spool, '1/detail'), 'record');
  expect(await readSpool(spool, 0)).toMatchObject({ bytes: 6, age_ms: 0 });
});

test('a missing spool does not count as empty', async () => {
  await expect(readSpool(join(await aSpool(), 'missing'), 0)).rejects.toThrow('ENOENT');
});

test('heard routers are the files named after an address, newest first', async () => {
  const spool = await aSpool();
  for (const [seconds, name] of ['192.0.2.1', '2001:db8::1', 'notes'].entries()) {
    await writeFile(join(`${spool}/heard`, name), '\n');
    await utimes(join(`${spool}/heard`, name), seconds, seconds);
  }
  expect(await readHeardRouters(spool)).toEqual([
    { address: '2001:db8::1', at: '1970-01-01T00:00:01.000Z' },
    { address: '192.0.2.1', at: '1970-01-01T00:00:00.000Z' },
  ]);
});
