/** What `proxpanel-setup --join` shows on a terminal. It runs here without PostgreSQL, Redis and a panel. */
import { spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const PROGRAM = join(import.meta.dirname, '../../../../packaging/debian/proxpanel-setup.sh');

/** Takes the place of packaging/debian/setup-on-debian.sh. The program ends when it counts this server's subscribers. */
const HERE = `
require_account() { :; }
find_postgres() { VERSION=15 CLUSTER=main PORT=5432; }
count_own_subscribers() { echo 5; }
`;

test('a join asks for the secret line at once, and never shows it, even if it is pasted early', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'proxpanel-setup-'));
  try {
    const program = await readFile(PROGRAM, 'utf8');
    const here = join(directory, 'here');
    await writeFile(here, HERE);
    const path = join(directory, 'setup.sh');
    // The program waits here until somebody has pasted the line. That is long before it asks.
    const wait = `echo >${directory}/started; read -r <${directory}/pasted; source ${here}`;
    await writeFile(path, program.replace('source /usr/lib/proxpanel/setup-here', wait));
    const line = `${'a'.repeat(64)}-${'b'.repeat(64)}`;
    const paste = `read -r <started; echo ${line}; echo >pasted`;
    const typed = `mkfifo started pasted; (${paste}) | script -qec 'bash ${path} 127.0.0.1 --join 192.0.2.1' /dev/null`;
    const { stdout } = spawnSync('bash', ['-c', typed], { cwd: directory, encoding: 'utf8', timeout: 20_000 });
    expect(stdout).toMatch(/Paste the join token.*This server will copy 192\.0\.2\.1\..*5 subscribers/s);
    expect(stdout).not.toContain('aaaa');
  } finally {
    await rm(directory, { recursive: true });
  }
});
