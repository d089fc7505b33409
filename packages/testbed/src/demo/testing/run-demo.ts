import { execa } from 'execa';
import { onTestFinished } from 'vitest';
import { waitFor } from '../../wait-for.ts';

/** Starts the demo as a process, and ends it with the test. */
export function runDemo([file = '', ...args]: readonly string[], cwd = '/') {
  const child = execa(file, args, { cwd, reject: false, forceKillAfterDelay: 30_000 });
  onTestFinished(async () => {
    child.kill('SIGINT');
    await child;
  });
  let unread = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (unread += String(data)));
  return {
    child,
    press: (key: string) => void child.stdin.write(key),
    /** Waits for output that follows the last match. Returns the pattern's groups. */
    async waitForOutput(pattern: RegExp): Promise<string[]> {
      await waitFor(() => unread, { describe: String(pattern), until: (text) => pattern.test(text) });
      const [match = '', ...groups] = pattern.exec(unread) ?? [];
      unread = unread.slice(unread.indexOf(match) + match.length);
      return groups;
    },
  };
}
