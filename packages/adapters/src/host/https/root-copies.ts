/**
 * With the Debian package, root's agent copies certificate files that the panel may not read, such as certbot's
 * (packaging/debian/root-agent.sh). It takes their paths from links that only root can change (docs/safety.md#root).
 */
import { mkdir, readlink, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { runChecked } from '../run-program.ts';
import { orNull } from '../state/state-directory.ts';
import type { GivenFile } from './parse-certificate.ts';
import { readCertificateFile } from './read-certificate-file.ts';

const LINKS = '/etc/proxpanel/https-files';
const COPIES = '/run/proxpanel-https';
const NAMES = ['0', '1'];
const AGENT_LIMIT_MS = 10_000;

/** As root: names the files that the agent may copy, at most two. Returns those that were named before. */
export async function allowRootCopies(paths: readonly string[]): Promise<string[]> {
  const before = await Promise.all(NAMES.map((name) => orNull(readlink(join(LINKS, name)), 'ENOENT')));
  for (const directory of [LINKS, COPIES]) await rm(directory, { recursive: true, force: true });
  for (const [index, path] of paths.entries()) {
    await mkdir(LINKS, { recursive: true, mode: 0o700 });
    await symlink(path, join(LINKS, String(index)));
  }
  return before.filter((path) => path !== null);
}

/**
 * As the panel: has the files copied now, and reads the copies. `paths` are only for messages.
 *
 * @throws Fault HOST_FAULT
 */
export async function readRootCopies(
  agent: string,
  paths: readonly string[],
  signal: AbortSignal,
): Promise<GivenFile[]> {
  await runChecked([agent, 'https-files'], { timeoutMs: AGENT_LIMIT_MS, signal });
  return Promise.all(paths.map((path, index) => readCertificateFile(join(COPIES, String(index)), path)));
}
