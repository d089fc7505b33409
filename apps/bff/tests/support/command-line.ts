/** Runs `proxpanel-cluster` on a test server, as root would type it on the host. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { quoted } from '@proxpanel/contracts/messages/host-commands';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import type { CommandResult } from '@proxpanel/testbed/command';
import type { Daemon } from '@proxpanel/testbed/daemon';
import { nodeCommand } from '@proxpanel/testbed/node-snapshot';
import type { TestServer } from '@proxpanel/testbed/server';

/** Returns the words of the command. Writes the panel's variables to a file, as a service has them. */
function commandOn(server: TestServer, words: readonly string[]): string[] {
  const file = join(server.directory, 'panel.env');
  const lines = Object.entries(server.bff.environment).map(([name, value]) => `${name}="${value}"`);
  writeFileSync(file, `${lines.join('\n')}\n`, { mode: 0o600 });
  return [...nodeCommand, join(dirname(builtBffPath), 'cli.js'), '--env-file', file, ...words];
}

/**
 * Runs the command to its end, with nobody there to answer its questions. Throws an error if it printed one of the server's
 * passwords.
 */
export async function cli(server: TestServer, ...words: string[]): Promise<CommandResult> {
  const result = await server.run(commandOn(server, words), { timeoutMs: 110_000 });
  const said = `${result.stdout}\n${result.stderr}`;
  for (const name of ['DATABASE_URL', 'REDIS_URL'] as const) {
    const { password } = new URL(server.bff.environment[name] ?? '');
    if (password !== '' && said.includes(password)) throw new Error(`a password of ${name} was printed: ${said}`);
  }
  return result;
}

/** Runs the command on a terminal, where a person types this answer. */
export function cliOnTerminal(server: TestServer, answer: string, ...words: string[]): Promise<CommandResult> {
  const command = commandOn(server, words).map(quoted).join(' ');
  const typed = `printf '%s\\n' ${quoted(answer)} | script --quiet --return --command ${quoted(command)} /dev/null`;
  return server.run(['sh', '-c', typed], { timeoutMs: 110_000 });
}

/** Starts the command and returns at once, so that a test can kill it before its end. */
export function startCli(server: TestServer, ...words: string[]): Promise<Daemon> {
  return server.startProgram(commandOn(server, words), join(server.directory, 'cli.log'));
}

/** Runs a command of the page in a shell of root, in which `proxpanel-cluster` is the one of this server. */
export function paste(
  server: TestServer,
  command: string,
  variables: Readonly<Record<string, string>> = {},
): Promise<CommandResult> {
  const programs = join(server.directory, 'programs');
  mkdirSync(programs, { recursive: true });
  const program = `#!/bin/sh\nexec ${commandOn(server, []).map(quoted).join(' ')} "$@"\n`;
  writeFileSync(join(programs, 'proxpanel-cluster'), program, { mode: 0o755 });
  const environment = { PATH: `${programs}:/usr/sbin:/usr/bin:/sbin:/bin` };
  return server.run(['bash', '-c', command], { environment: { ...environment, ...variables }, timeoutMs: 110_000 });
}
