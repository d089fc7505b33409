/** Finds what in this server's PostgreSQL would prevent a hand-over at a shutdown, for the set-up list. */
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, type Sentence } from '@proxpanel/contracts/messages/say';
import { evaluateStop, isAvoidable } from '../ports/shared/evaluate-stop.ts';
import type { ParityContext } from './context.ts';

export async function findSwitchoverObstacle({
  database,
  memory,
  replication,
}: ParityContext): Promise<Sentence | undefined> {
  // A restart of PostgreSQL must not close the line of the set-up list.
  const known = memory.parity?.switchover_obstacle;
  if (database.view().state !== 'writable' && database.view().state !== 'recovery') return known;
  try {
    const { refusals, warnings, hindrances } = await replication.checkForShutdown();
    // A backup or another receiver of WAL is no part of the set-up.
    const ofArchiver = evaluateStop({ ...hindrances, senders: [] });
    const [obstacle] = [...refusals, ...ofArchiver.refusals, ...ofArchiver.warnings, ...warnings.filter(isAvoidable)];
    return obstacle && inTurn(obstacle);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return known;
  }
}
