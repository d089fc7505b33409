/** Clerks sell through the panel, as a route does: the read-only guard, the commit, and then the wait for a secondary. */
import { inspect } from 'node:util';
import { awaitCopy } from '@proxpanel/cluster/copy-wait/await-copy';
import { isCutOff } from '@proxpanel/cluster/copy-wait/cut-off-facts';
import type { WalRecord } from '../postgres/wal.ts';
import { localCallMs, type Panel, type Server, type World } from '../world/world.ts';
import { checkAnswer } from './check-answer.ts';
import { tillOf, type Sale } from './sale.ts';
import { asyncMembershipOf, watchTill } from './watch-till.ts';

/** A clerk tries each panel, so two mains both sell. */
export function startClerks(world: World, everyMs: number): void {
  const { time, config, random } = world;
  const next = (): void => {
    for (const server of world.servers) {
      if (server.panel === null || !maySell(server, server.panel)) continue;
      sell(world, server, server.panel).catch((error: unknown) => {
        world.violation ??= `${server.name} has a defect (a sale failed): ${inspect(error)}`;
      });
    }
    time.after(config.isCalm ? everyMs : random.between(1, 2 * everyMs), next);
  };
  time.after(everyMs, next);
}

function maySell(server: Server, { process, context }: Panel): boolean {
  if (server.machine.state !== 'running' || process.state !== 'running') return false;
  return context.roles.view().writesAllowed && !isCutOff(context) && asyncMembershipOf(server) !== null;
}

/** Commits that wait in PostgreSQL itself are those of the clients in traffic.ts. */
function commit({ postgres, endsClients }: Server): { record: WalRecord; incarnation: number } | null {
  if (postgres.state !== 'writable' || postgres.checkpointer.commitsWait || endsClients?.state === 'running')
    return null;
  return { record: postgres.write(), incarnation: postgres.incarnation };
}

async function sell(world: World, server: Server, panel: Panel): Promise<void> {
  const { time } = world;
  const committed = await panel.process.ask(localCallMs(world), () => commit(server));
  if (committed === null) return;
  const facts = { isCopied: false, mayGiveUp: false, hasMetSwitchover: false };
  const sale: Sale = { ...committed, ...facts, sinceMs: time.nowMs, answer: null };
  const { waiting } = tillOf(panel.process);
  world.sales.push(sale);
  waiting.add(sale);
  watchTill(world, server, panel);
  const answer = awaitCopy(panel.context);
  springAtSale(world, server);
  const isSaved = await answer;
  watchTill(world, server, panel);
  waiting.delete(sale);
  sale.answer = { isSaved, atMs: time.nowMs };
  checkAnswer(world, server, panel, sale);
}

/** Most sales wait for a few milliseconds, which a fault at a random time would rarely hit. */
function springAtSale(world: World, server: Server): void {
  const { saleTrap } = server;
  server.saleTrap = null;
  if (saleTrap !== null) world.time.after(localCallMs(world), () => world.strike(saleTrap));
}
