/**
 * Lets a main that started read-only take writes again. The arbiter or another server has to confirm that this server is
 * still main. If neither does, the admin may confirm it (docs/safety.md#fail-safe, docs/safety.md#lease).
 */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Fault } from '@proxpanel/contracts/fault';
import { askPatiently } from './retry.ts';
import { describePhase } from './follow-operation.ts';
import type { OpenPanel } from './panel.ts';
import { runClaimMain, type ClaimOptions } from './claim-main.ts';
import type { Terminal } from '../terminal.ts';

/**
 * How long to wait until this server takes writes again by itself. Its panel asks the other servers every few seconds. With
 * an arbiter the wait is longer, because another server's lease must end first.
 */
const RESUMES_WITHIN_MS = 15_000;
const LEASE_MARGIN_MS = 10_000;
const OPERATION_LIMIT_MS = 900_000;
const PAUSE_MS = 250;

/**
 * Resolves once this server takes writes. Another server or the admin must confirm that it is main. Without this, throws
 * BLOCKED or CONFIRMATION_NEEDED.
 */
export async function resumeWaitingMain(
  panel: OpenPanel,
  terminal: Terminal,
  status: ClusterStatus,
  options: ClaimOptions,
): Promise<void> {
  const { database, arbiter, server } = status;
  if (database.state !== 'recovery') {
    throw new Fault('DATABASE_DOWN', `This server is main, and its PostgreSQL has to run first: ${database.sentence}`);
  }
  const asked =
    arbiter === null ? 'Another server has to say that it is still main' : 'It needs the lease of the arbiter';
  terminal.say(
    `"${server.display_name ?? ''}" is already main, but read-only. This command lets it take writes again.`,
  );
  terminal.say(`${asked}. If that fails, you can confirm yourself that it is the only main.`);
  await panel.api.call('endDemotion');
  // This server may give its role to another server. Then the other server must be able to call this process.
  await panel.serveToOthers();
  panel.act();
  const limitMs = RESUMES_WITHIN_MS + (arbiter === null ? 0 : arbiter.lease_ttl_ms + LEASE_MARGIN_MS);
  const last = await watchResumption(panel, terminal, limitMs);
  if (takesWrites(last)) {
    terminal.say('This server takes writes again.');
    return;
  }
  if (last.server.role !== 'main') {
    throw new Fault('BLOCKED', `This server is no longer main: ${last.server.role_sentence}`);
  }
  terminal.say(`It was not resumed: ${last.failover?.sentence ?? last.database.sentence}`);
  terminal.say('Now only you can confirm that it is the only main (claim-main).');
  await runClaimMain(panel, terminal, options);
}

function takesWrites({ database, writes, operation }: ClusterStatus): boolean {
  return database.state === 'writable' && writes.allowed && operation?.state !== 'running';
}

/**
 * Prints the phases in which this server takes writes again. The server begins this by itself. Resolves with the last
 * status.
 */
async function watchResumption(panel: OpenPanel, terminal: Terminal, limitMs: number): Promise<ClusterStatus> {
  const said = new Set<string>();
  let last = await panel.api.call('clusterStatus');
  const ask = askPatiently(panel.clock, () => panel.api.call('clusterStatus'));
  const look = async (): Promise<ClusterStatus> => {
    last = (await ask()) ?? last;
    if (last.operation?.kind !== 'resume_main') return last;
    for (const phase of last.operation.phases) {
      const line = describePhase(phase);
      // The server may try several times, with the same results. Print each result only once.
      if (phase.state === 'pending' || phase.state === 'running' || said.has(`${phase.name} ${phase.state}`)) continue;
      said.add(`${phase.name} ${phase.state}`);
      terminal.say(line);
    }
    return last;
  };
  await panel.pollUntil(async () => takesWrites(await look()) || last.server.role !== 'main', {
    limitMs,
    pauseMs: PAUSE_MS,
  });
  // The server may have begun to promote itself. Then it has every confirmation that it needs. But the replay
  // may take long, so wait longer.
  const isOver = async (): Promise<boolean> => {
    const { operation, database } = await look();
    return takesWrites(last) || (operation?.state !== 'running' && database.state === 'recovery');
  };
  if (last.operation?.state === 'running' || last.database.state !== 'recovery') {
    await panel.pollUntil(isOver, { limitMs: OPERATION_LIMIT_MS, pauseMs: PAUSE_MS });
  }
  return last;
}
