/** Connects the API tokens to their table and their file. */
import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createTokenStore } from '@proxpanel/adapters/postgres/panel-store/api-tokens';
import type { ClockPort, RandomPort } from '@proxpanel/cluster/ports/ports';
import type { Revocations } from '@proxpanel/panel/accounts/revocations';
import type { AccountsView } from '@proxpanel/panel/sessions/session';
import { createApiTokens, type ApiTokens } from '@proxpanel/panel/tokens/api-tokens';
import { storedTokenSchema } from '@proxpanel/contracts/accounts/api-tokens';
import type { Logger } from 'pino';

interface Surroundings {
  readonly environment: { readonly stateDir: string };
  readonly log: Logger;
  readonly clock: ClockPort;
  readonly random: RandomPort;
  readonly connections: Connections;
  readonly takesWrites: () => boolean;
}

export async function openApiTokens(
  { environment, log, clock, random, connections, takesWrites }: Surroundings,
  accounts: AccountsView,
  revocations: Revocations,
): Promise<ApiTokens> {
  return createApiTokens({
    store: createTokenStore(connections.panel),
    file: await openListFile({ stateDir: environment.stateDir, log, name: 'api-tokens', entry: storedTokenSchema }),
    accounts,
    revocations,
    mayStore: takesWrites,
    random,
    nowMs: clock.nowMs,
    startTimer: clock.startTimer,
    log,
  });
}
