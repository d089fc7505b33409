/**
 * Asks a PostgreSQL server whether it accepts a login, and whether it is in recovery. The panel asks main's PostgreSQL with
 * this server's replication login, and the local PostgreSQL with a new login.
 */
import pg from 'pg';
import type { StandbySource } from '@proxpanel/cluster/ports/postgres-ports';
import type { WallMs } from '@proxpanel/cluster/ports/clocks';
import {
  authoritiesOf,
  makeServerCertificate,
} from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import pTimeout from 'p-timeout';
import { ownSettings } from '../connections/own-settings.ts';
import { isConnectionFault, isLoginRefused } from '../connections/faults.ts';

const LIMIT_MS = 2_000;

type Answer = 'in_recovery' | 'writable' | 'refused' | null;

/** Texts (PEM): which authorities to trust, and the certificate to show with its private key. */
interface Certificates {
  readonly ca: string;
  readonly cert?: string;
  readonly key?: string;
}

/**
 * Returns whether main's PostgreSQL is in recovery, so that it takes no writes. Keep-alives do not show this: main's
 * walsender also sends them in recovery (docs/safety.md#silence). Returns null (unknown) when PostgreSQL refuses the login
 * or does not answer within 2 s.
 */
export async function upstreamInRecovery(source: StandbySource): Promise<boolean | null> {
  const answer = await ask(source);
  return answer === null || answer === 'refused' ? null : answer === 'in_recovery';
}

/**
 * Returns whether main's PostgreSQL accepts this server and its certificate by TLS, and has a certificate that `source` trusts.
 */
export async function isReachedByTls(source: StandbySource, nowMs: WallMs): Promise<boolean> {
  const { tls, nodeId } = source;
  if (tls === undefined) return false;
  const [own, ca] = [await makeServerCertificate(tls.secret, nodeId, nowMs), await authoritiesOf(tls.trustedSecrets)];
  const answer = await askOnce(source, { ca, cert: own, key: own });
  return answer === 'in_recovery' || answer === 'writable';
}

/** Returns true when PostgreSQL answers and refuses this login. */
export async function refusesLogin(source: StandbySource): Promise<boolean> {
  return (await ask(source)) === 'refused';
}

/** Returns whether PostgreSQL accepts this login. Also false while PostgreSQL does not answer. */
export async function letsIn(config: pg.ClientConfig): Promise<boolean> {
  const client = new pg.Client(config);
  // If the connection breaks after the answer, ignore it. Without this listener the error would end the process.
  client.on('error', () => undefined);
  try {
    await client.connect();
    return true;
  } catch (error) {
    if (isConnectionFault(error) || error instanceof pg.DatabaseError) return false;
    throw error;
  } finally {
    await pTimeout(client.end(), { milliseconds: LIMIT_MS, fallback: () => undefined });
  }
}

/** Connects to the database `postgres`, because pg_hba.conf has a line for it (docs/joining.md#pg_hbaconf). */
async function ask(source: StandbySource): Promise<Answer> {
  const { tls } = source;
  const answer = tls === undefined ? null : await askOnce(source, { ca: await authoritiesOf(tls.trustedSecrets) });
  return answer === null && tls?.isRequired !== true ? askOnce(source, null) : answer;
}

/** @param ssl ask only by TLS, and only a server whose certificate `ca` accepts. null: without TLS. */
async function askOnce({ host, port, login }: StandbySource, ssl: Certificates | null): Promise<Answer> {
  const client = new pg.Client({
    host,
    port,
    user: login.user,
    password: login.password,
    database: 'postgres',
    application_name: 'proxpanel-upstream',
    connectionTimeoutMillis: LIMIT_MS,
    query_timeout: LIMIT_MS,
    options: ownSettings('local'),
    // The authority signs only for members, so the name in the certificate does not matter.
    ...(ssl === null ? {} : { ssl: { ...ssl, checkServerIdentity: () => undefined } }),
  });
  client.on('error', () => undefined);
  try {
    await client.connect();
    const { rows } = await client.query<{ in_recovery: boolean }>('SELECT pg_is_in_recovery() AS in_recovery');
    const inRecovery = rows[0]?.in_recovery;
    return inRecovery === undefined ? null : inRecovery ? 'in_recovery' : 'writable';
  } catch (error) {
    if (isLoginRefused(error)) return 'refused';
    // Main offers no TLS, or another server with its own certificate answers at main's address.
    if (ssl !== null && !(error instanceof pg.DatabaseError)) return null;
    if (isConnectionFault(error) || error instanceof pg.DatabaseError || /timeout/i.test(String(error))) return null;
    throw error;
  } finally {
    // Do not wait for this: a server that hangs never closes the connection.
    void client.end().catch(() => undefined);
  }
}
