/** Why a server should not use TLS between the members unless an admin asks for it (docs/security.md#tls). */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { MembershipContext } from './context.ts';

export interface TlsObstacle {
  readonly why: Sentence;
  /** False: TLS would work, but it would break something of the admin's. */
  readonly isImpossible: boolean;
}

/** Changes nothing. Some faults of PostgreSQL show only when it loads the certificate, so null is no promise. */
export async function findTlsObstacle({ replication, own }: MembershipContext): Promise<TlsObstacle | null> {
  const { cannotOffer, ownFile } = await replication.tlsAbility();
  if (cannotOffer !== null) return { why: cannotOffer, isImpossible: true };
  if (ownFile !== null) {
    const why = say(
      "PostgreSQL has a certificate or authority of your own ({file}), and the cluster's would replace it.",
      {
        file: ownFile,
      },
    );
    return { why, isImpossible: false };
  }
  if (!own.hasHttpsApiUrl) return null;
  const why = say('NODE_API_URL is https, and Redis cannot replicate by TLS through a proxy that terminates it.');
  return { why, isImpossible: false };
}
