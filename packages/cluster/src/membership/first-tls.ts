/** A new cluster begins with TLS between its servers, so that the first clone is encrypted (docs/security.md#tls). */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import type { Membership } from '../ports/node-file.ts';
import { withTlsLeftOff } from '../state/begin-and-end.ts';
import { changeMembership } from '../state/change-membership.ts';
import { tlsIdentityOf } from './advance-tls.ts';
import type { MembershipContext } from './context.ts';
import { findTlsObstacle } from './tls-obstacle.ts';

export interface FirstTls {
  readonly tls: 'on' | 'off';
  /** Missing: TLS is on, or the admin wants none. */
  readonly offReason?: Sentence;
}

/** @param wanted what the admin has asked for. null: nothing. */
export async function chooseFirstTls(context: MembershipContext, wanted: 'on' | 'off' | null): Promise<FirstTls> {
  if (wanted === 'off') return { tls: 'off' };
  const obstacle = await findTlsObstacle(context);
  if (obstacle === null || (wanted === 'on' && !obstacle.isImpossible)) return { tls: 'on' };
  return { tls: 'off', offReason: sayLeftOff(obstacle.why) };
}

/**
 * Gives the main of a new cluster its certificate, or switches TLS off if PostgreSQL refuses it. The certificate names the node
 * id, so the cluster is written first. It is written with `on`: if the panel dies before this step, rule 84 makes the certificate,
 * and no server is cloned in clear meanwhile.
 *
 * Never throws, because the caller must still show the secret.
 */
export async function offerFirstTls(context: MembershipContext, membership: Membership): Promise<void> {
  if (membership.settings.tls === 'off') return;
  try {
    await context.replication.keepTls(tlsIdentityOf(membership)).catch(async (error: unknown) => {
      if (!(error instanceof Fault) || error.code !== 'HOST_FAULT') throw error;
      await leaveOff(context, { ...membership.settings, tls: 'off' }, sayLeftOff(sentenceOf(error)));
    });
  } catch (error) {
    context.log.warn(errorFields(error), "setting up PostgreSQL's certificate failed; will retry");
  }
}

async function leaveOff(context: MembershipContext, settings: ClusterSettings, reason: Sentence): Promise<void> {
  await context.rows.patchConfig({ settings });
  await changeMembership(context, (now) => withTlsLeftOff(now, reason));
}

function sayLeftOff(why: Phrase): Sentence {
  return inTurn(say('TLS was left off when the cluster was set up.'), why);
}
