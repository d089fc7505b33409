/** Tries the connection on which main would follow a secondary after a role change (docs/verdict.md#the-way-back). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import type { WayBack } from '@proxpanel/contracts/health/paths';
import type { Ports } from '../ports/ports.ts';
import { failedStep } from '../ports/shared/step-watch.ts';

/** Leaves Redis out: a secondary's may rightly refuse, and with TLS its port is not used. */
export async function tryWayBack({ portProbes }: Pick<Ports, 'portProbes'>, peer: Peer): Promise<WayBack> {
  try {
    await portProbes.postgresHandshake(peer.address, peer.postgres_port);
    return { works: true };
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return { works: false, step: failedStep(error), cause: sentenceOf(error) };
  }
}
