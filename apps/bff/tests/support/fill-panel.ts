import { fileURLToPath } from 'node:url';
import { plainEnvironment, run, type CommandResult } from '@proxpanel/testbed/command';
import { nodeCommand } from '@proxpanel/testbed/node-snapshot';
import type { TestServer } from '@proxpanel/testbed/server';

const program = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

/** Fills the server's panel with made-up subscribers. An hour is enough for a million. */
export function fillPanel(server: TestServer, subscribers: number, ...words: string[]): Promise<CommandResult> {
  return run([...nodeCommand, program, 'seed', '--subscribers', String(subscribers), ...words], {
    environment: { ...plainEnvironment, ...server.bff.environment },
    timeoutMs: 60 * 60_000,
  });
}

/** Returns the password that was made for the resellers of a panel that was just filled. */
export function resellersPassword({ stdout, stderr }: CommandResult): string {
  const password = /sign in with (\S+)/.exec(stdout)?.[1];
  if (password === undefined) throw new Error(`the panel was not filled: ${stdout}${stderr}`);
  return password;
}
