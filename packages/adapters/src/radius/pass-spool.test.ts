/** The program alone, at moments that a test cannot choose in a running FreeRADIUS. radius-spool.system.test.ts runs both. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, open, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test } from 'vitest';

let spool: string;

beforeEach(async () => {
  spool = await mkdtemp(join(tmpdir(), 'spool-'));
  await mkdir(join(spool, '0'));
  onTestFinished(() => rm(spool, { recursive: true }));
});

const pathOf = (name: string) => join(spool, '0', name);
const readPassed = () => readFile(pathOf('detail'), 'latin1');
const record = (name: string, stamp = 'Timestamp') =>
  `Mon Jan  5 10:00:00 2026\n\tUser-Name = "${name}"\n\t\n\t${stamp} = 1767607200\n\n`;

function startProgram() {
  const program = spawn('perl', [join(import.meta.dirname, 'conf/pass-spool.pl'), spool], { stdio: 'inherit' });
  const ended = once(program, 'exit');
  onTestFinished(async () => {
    program.kill('SIGKILL');
    await ended;
  });
}

async function writeNew(text: string) {
  await writeFile(pathOf('draft'), text);
  await rename(pathOf('draft'), pathOf('detail.new'));
}

test('a record that is cut off at any byte leaves only lines that the reader skips', async () => {
  const cut = record('cut off');
  const lengths = Array.from(cut, (_, length) => length);
  await writeNew(lengths.map((length) => `${cut.slice(0, length)}${record(String(length))}`).join(''));
  startProgram();
  const withoutBlanks = (text: string) => text.replaceAll(/^\t+\n/gm, '').replaceAll('\t\t', '\t');
  await expect
    .poll(async () => withoutBlanks(await readPassed()))
    .toBe(withoutBlanks(lengths.map((length) => record(String(length))).join('')));
});

test('a record that comes after the reader has finished is passed before the newer ones', async () => {
  await writeNew(record('delivered', 'Donestamp'));
  await using stalledWriter = await open(pathOf('detail.new'), 'a');
  startProgram();
  await expect.poll(readPassed).toContain('delivered');
  await rm(pathOf('detail'));
  await stalledWriter.write(record('late'));
  await writeNew(record('newer'));
  await expect.poll(readPassed).toBe(record('late'));
  await rm(pathOf('detail'));
  await expect.poll(readPassed).toBe(record('newer'));
});

test('a spool goes on after somebody has moved its file away', async () => {
  await writeNew(record('moved', 'Donestamp'));
  startProgram();
  await expect.poll(readPassed).toContain('moved');
  await rename(pathOf('detail'), join(spool, 'kept'));
  await writeNew(record('newer'));
  await expect.poll(readPassed).toBe(record('newer'));
});

test('after a restart, each file that was left is passed, and none is overwritten', async () => {
  await writeFile(pathOf('detail'), record('waiting'));
  await writeFile(pathOf('detail.tmp'), record('missed'));
  await writeNew(record('newer'));
  await writeFile(pathOf('detail-1.records.new'), record('of another spool'));
  startProgram();
  await expect.poll(() => readFile(pathOf('detail-1.records'), 'latin1')).toContain('of another spool');
  for (const name of ['waiting', 'missed', 'newer']) {
    await expect.poll(readPassed).toBe(record(name));
    await rm(pathOf('detail'));
  }
});
