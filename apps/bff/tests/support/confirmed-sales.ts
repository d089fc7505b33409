/** Clerks who sell by API, and whether the sales that the panel has confirmed survive (docs/safety.md#confirmed-writes). */
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { panelOf, type Members } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { subscribersOf, waitForStatus } from './panel-status.ts';

/** Starts four clients. After a refusal, each tries the other server. */
export function startClerks({ panels }: Members): Writers {
  const targets = [...panels].map(([{ name }, panel]) => throughPanel(name, panel, { timeoutMs: 30_000 }));
  return startWriters({ targets, prefix: 'sale', clients: 4, perSecond: 20, retryPauseMs: 100 });
}

export async function findLostSales(clerks: Writers, server: TestServer): Promise<string[]> {
  const { ids } = clerks;
  const kept = new Set(await subscribersOf(server));
  return ids.filter((id) => !kept.has(id));
}

export async function waitUntilRepliesWait(pair: Members, main: TestServer): Promise<void> {
  const panel = panelOf(pair, main);
  await waitForStatus(panel, 'replies to wait', ({ durability }) => durability?.confirmed_writes_safe === true);
}
