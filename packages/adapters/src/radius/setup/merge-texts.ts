/** A three-way merge by diff3, which every Debian system has. */
import { spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Fault } from '@proxpanel/contracts/fault';
import { minimalEnvironment } from '../../host/run-program.ts';

const CONFLICT = 1;

/**
 * Returns `next` with the changes that lead from `original` to `edited`; null if both change the same or adjacent lines.
 *
 * @throws Fault HOST_FAULT if diff3 cannot be run.
 */
export async function mergeTexts(texts: Record<'edited' | 'original' | 'next', string>): Promise<string | null> {
  const { edited, original, next } = texts;
  if (edited === original) return next;
  if (next === original || next === edited) return edited;
  const directory = await mkdtemp(join(tmpdir(), 'proxpanel-merge-'));
  try {
    for (const [name, text] of Object.entries(texts)) {
      await writeFile(join(directory, name), text.endsWith('\n') ? text : `${text}\n`, { flag: 'wx' });
    }
    const { status, stdout, stderr, error } = spawnSync('diff3', ['-m', '-E', '-a', 'edited', 'original', 'next'], {
      cwd: directory,
      env: minimalEnvironment,
      encoding: 'utf8',
      timeout: 30_000,
    });
    if (status === 0) return stdout;
    if (status === CONFLICT) return null;
    throw new Fault('HOST_FAULT', `diff3 (package diffutils) has failed: ${error?.message ?? stderr}`);
  } finally {
    await rm(directory, { recursive: true });
  }
}
