/** Imports subscribers into a real server. */
import { fileURLToPath } from 'node:url';
import { importLineSchema, type ImportLine } from '@proxpanel/contracts/panel/subscriber-import';
import { plainEnvironment, run, type CommandResult } from '@proxpanel/testbed/command';
import { nodeCommand } from '@proxpanel/testbed/node-snapshot';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';

const program = fileURLToPath(new URL('../../dist/cli.js', import.meta.url));

export function importByCommand(server: TestServer, ...words: string[]): Promise<CommandResult> {
  const environment = { ...plainEnvironment, ...server.bff.environment };
  return run([...nodeCommand, program, 'import', ...words], { environment, timeoutMs: 120_000 });
}

export function importByPipe(server: TestServer, path: string): Promise<CommandResult> {
  const environment = { ...plainEnvironment, ...server.bff.environment };
  const command = ['sh', '-c', 'cat "$0" | "$@" import -', path, ...nodeCommand, program] as const;
  return run(command, { environment, timeoutMs: 120_000 });
}

export function sendImport(panel: PanelClient, file: string, query = ''): Promise<Response> {
  const headers = { authorization: `Bearer ${panel.token ?? ''}`, 'content-type': 'text/csv' };
  return fetch(`${panel.url}/api/subscribers/import?${query}`, { method: 'POST', headers, body: file });
}

export async function lastLine(reply: Response): Promise<ImportLine> {
  const text = await reply.text();
  if (!reply.ok) throw new Error(`The import was refused: ${text}`);
  return importLineSchema.parse(JSON.parse(text.trimEnd().split('\n').at(-1) ?? ''));
}

export async function importByApi(panel: PanelClient, file: string, query = ''): Promise<ImportLine> {
  return lastLine(await sendImport(panel, file, query));
}
