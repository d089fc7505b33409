import { t } from '@lingui/core/macro';

/** Returns who did it. The server itself is named if no person was signed in: for the first user, and on the command line. */
export function actorText(actor: string): string {
  return actor === 'this server' ? t`this server` : actor;
}
