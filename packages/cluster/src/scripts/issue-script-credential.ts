/** Gives the replication login to the running script: once, within 15 minutes (docs/joining.md#the-script). */
import { timingSafeEqual } from 'node:crypto';
import { Fault } from '@proxpanel/contracts/fault';
import { pgpassLine } from '../ports/shared/pgpass.ts';
import type { ScriptsContext } from './context.ts';
import { sha256Of } from './make-script.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import { withCredentialSpent } from '../state/script-progress.ts';

export function matchesHash(token: string, expectedSha256: string | null): boolean {
  if (expectedSha256 === null) return false;
  return timingSafeEqual(Buffer.from(sha256Of(token), 'hex'), Buffer.from(expectedSha256, 'hex'));
}

const WHERE_TO_GET_ONE = 'Make a new script in Settings → Cluster and run that one.';

/**
 * Returns a line for PostgreSQL's password file, with the replication login. Throws TOKEN_SPENT, TOKEN_EXPIRED or BAD_TOKEN
 * when the token is not accepted. The message says how to get a new script.
 *
 * @param confirm runs for a valid token. If it throws, the script ends before it changes anything.
 */
export async function issueScriptCredential(
  context: ScriptsContext,
  token: string,
  confirm?: () => Promise<void>,
): Promise<string> {
  const file = context.nodeFile.get();
  const membership = requireMembership(file);
  const script = file.join_script;
  if (script === null) throw new Fault('BAD_TOKEN', `There is no script to serve. ${WHERE_TO_GET_ONE}`);
  if (script.credential_sha256 === null) {
    throw new Fault('TOKEN_SPENT', `The one-time token of this script has been used. ${WHERE_TO_GET_ONE}`);
  }
  if (!matchesHash(token, script.credential_sha256)) {
    throw new Fault('BAD_TOKEN', `The token is not that of the newest script. ${WHERE_TO_GET_ONE}`);
  }
  if (context.clock.nowMs() > Date.parse(script.credential_expires_at)) {
    throw new Fault('TOKEN_EXPIRED', `The one-time token of this script has run out. ${WHERE_TO_GET_ONE}`);
  }
  const main = mainPeer(membership);
  if (main === null) throw new Fault('NOT_CONFIGURED', 'This server does not know its main server.');
  // Mark the token as used before the answer is sent. If the answer is lost, the admin needs a new script, but the token
  // cannot be used twice.
  await context.nodeFile.update(withCredentialSpent);
  await confirm?.();
  return pgpassLine({ host: main.address, port: main.postgres_port, login: membership.replication });
}
