/** `proxpanel-cluster token …`: API tokens for programs (docs/api.md#api-tokens). */
import type { Command } from 'commander';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { random } from '@proxpanel/adapters/host/clock';
import { createTokenStore } from '@proxpanel/adapters/postgres/panel-store/api-tokens';
import { DEFAULT_TOKEN_DAYS, newTokenSchema, TOKEN_SCOPES } from '@proxpanel/contracts/accounts/api-tokens';
import { parseInput } from '@proxpanel/contracts/api/parse-input';
import { Fault } from '@proxpanel/contracts/fault';
import { makeToken } from '@proxpanel/panel/tokens/stored-token';
import { actorOfHost } from '../cli-environment.ts';
import { clock } from '../clock.ts';
import type { OpenPanel } from '../cluster/panel.ts';
import { withDatabase } from '../with-database.ts';

type WithPanel = (name: string, work: (panel: OpenPanel) => Promise<void>) => Promise<void>;

interface CreateOptions {
  readonly scope: readonly string[];
  readonly days: string;
}

export function addTokenCommands(program: Command, withPanel: WithPanel, readEnvironment: () => Environment): void {
  const token = program.command('token').description('API tokens for programs');
  token
    .command('list')
    .description('names, scopes, states, expiry times and creators')
    .action(() => withPanel('token list', listTokens));
  token
    .command('create')
    .argument('<name>', 'what the audit log calls it')
    .requiredOption('--scope <scopes>', `one or more of ${TOKEN_SCOPES.join(', ')}`, collectScopes)
    .option('--days <days>', 'how long it is valid', String(DEFAULT_TOKEN_DAYS))
    .description('on main: makes a token, and prints it once')
    .action((name: string, options: CreateOptions) => createToken(readEnvironment(), name, options));
  token
    .command('revoke')
    .argument('<name>', "the token's name")
    .description('ends a token on all servers')
    .action((name: string) => withPanel('token revoke', (panel) => revokeToken(panel, name)));
}

function collectScopes(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, ...(text.toLowerCase().match(/[^\s,]+/g) ?? [])];
}

async function listTokens({ api }: OpenPanel): Promise<void> {
  for (const { name, scopes, state, expires_at, created_by } of (await api.call('listTokens')).tokens) {
    process.stdout.write(`${[name, scopes.join(','), state, expires_at, created_by].join('\t')}\n`);
  }
}

/** Writes to the database, because the API asks for a password, which the host's admin does not have. */
async function createToken(environment: Environment, name: string, { scope, days }: CreateOptions): Promise<void> {
  const wanted = parseInput(newTokenSchema, { name, scopes: scope, expires_in_days: Number(days) });
  const { token, row } = makeToken(
    wanted,
    { id: random.uuid(), created_by: actorOfHost(), owner: null },
    clock.nowMs(),
  );
  const work = {
    environment,
    program: 'proxpanel-cluster token create',
    readOnlySentence: 'This server is a secondary; create the token on the main server, and it works here too.',
    isNoSale: true,
  };
  await withDatabase(work, async ({ panel }, copyWait) => {
    await createTokenStore(panel).insert(row);
    await copyWait.awaitCopyBriefly();
  });
  process.stdout.write(`${token}\n`);
  process.stderr.write(`The token is valid until ${row.expires_at}. It is not shown again.\n`);
}

async function revokeToken({ api }: OpenPanel, name: string): Promise<void> {
  const token = (await api.call('listTokens')).tokens.find((each) => each.name === name.trim().normalize());
  if (token === undefined) throw new Fault('NOT_FOUND', 'No token has this name. `token list` shows the names.');
  await api.call('revokeToken', { params: { id: token.id } });
  process.stdout.write(`Revoked "${token.name}".\n`);
}
