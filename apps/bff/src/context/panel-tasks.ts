/** The work of the loops that keep this server's copies of accounts, sessions and channels current. */
import type { ServerParts } from '@proxpanel/cluster/loops/loop';
import type { Task } from '@proxpanel/cluster/loops/service';
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import { refreshChannels } from './channels.ts';
import type { Panel } from './panel.ts';

/** This server reads a long list less often, because that takes time. This is the longest pause. */
const LONGEST_REVOCATION_INTERVAL_MS = 5_000;
/**
 * The pause grows by this time for each revoked session. So reading takes a few percent of the time. The pause does not depend on how long the last
 * reading took. Otherwise a busy server would learn too late that a session has ended.
 */
const PAUSE_PER_REVOCATION_MS = 0.05;

/** `canAsk` returns true while the panel's database can answer queries. */
export function createPanelTasks(
  { accounts, revocations, mainsRevocations, signIns, apiTokens, channels }: Panel,
  clock: ClockPort,
  canAsk: () => boolean,
): Omit<ServerParts['panel'], 'coa' | 'routerWatch'> {
  const asking = (ask: () => Promise<unknown>, { failure }: Required<Pick<Task, 'failure'>>): Task => ({
    failure,
    async tick() {
      if (canAsk()) await ask();
    },
  });
  return {
    targets: asking(() => refreshChannels(channels, clock), channels),
    accounts: asking(() => accounts.refresh(), accounts),
    apiTokens: asking(() => apiTokens.synchronize(), apiTokens),
    revocations: createRevocationTask({ revocations, mainsRevocations }, canAsk),
    signIns: { tick: () => signIns.synchronize(canAsk()), failure: signIns.failure },
  };
}

function createRevocationTask(
  { revocations, mainsRevocations }: Pick<Panel, 'revocations' | 'mainsRevocations'>,
  canAsk: () => boolean,
): Task {
  let count = 0;
  return {
    pauseMs: (intervalMs) =>
      Math.min(Math.max(intervalMs, PAUSE_PER_REVOCATION_MS * count), LONGEST_REVOCATION_INTERVAL_MS),
    failure: revocations.failure,
    async tick() {
      mainsRevocations.fetchIfDue();
      count = await revocations.synchronize(canAsk());
    },
  };
}
