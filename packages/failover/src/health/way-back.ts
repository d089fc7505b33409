/** The words for a secondary whose PostgreSQL main cannot reach, for the verdict and the rehearsal. */
import type { WayBack } from '@proxpanel/contracts/health/paths';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { sayOpenPostgres, sayStepRemedy } from './step-remedy.ts';

export function explainClosedWayBack(
  { step, cause }: Extract<WayBack, { works: false }>,
  names: { readonly main: string; readonly other: string },
): { message: Sentence; remedy: Sentence } {
  return {
    message: say(
      '{main} cannot reach PostgreSQL on {other}, so it could not follow {other} after a role change.',
      names,
    ),
    remedy: inTurn(cause, sayStepRemedy(step, sayOpenPostgres(names.other))),
  };
}
