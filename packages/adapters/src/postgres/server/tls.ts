/**
 * Lets the local PostgreSQL offer TLS with a certificate of the cluster (docs/security.md#tls). Works for each kind of
 * installation, because PostgreSQL itself writes the files into its data directory.
 */
import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import pg from 'pg';
import type { TlsAbility, TlsIdentity, TlsPort } from '@proxpanel/cluster/ports/shared/tls-ports';
import {
  authoritiesOf,
  holdsAuthorities,
  isCurrentCertificate,
  makeServerCertificate,
  isMemberSubject,
} from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { TLS_AUTHORITIES_FILE, TLS_OWN_FILE } from '@proxpanel/cluster/ports/shared/tls-files';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { DatabasePool, Target } from '../connections/pool.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { runOnServerWithSecret } from './server-files.ts';

/** With an authority, PostgreSQL asks its clients for certificates. So main sees which members use theirs. */
const SETTINGS = {
  ssl_cert_file: TLS_OWN_FILE,
  ssl_key_file: TLS_OWN_FILE,
  ssl_ca_file: TLS_AUTHORITIES_FILE,
  // With a list of revoked certificates, PostgreSQL would refuse each authority that has no such list.
  ssl_crl_file: '',
  ssl_crl_dir: '',
  ssl: 'on',
} as const;

const OTHER_CERTIFICATE_SENTENCE = say(
  'The panel would lose its own database, because DATABASE_URL or PANEL_DATABASE_URL accepts only another certificate. Write sslmode=no-verify there.',
);

const SNAKEOIL = /(^|\/)ssl-cert-snakeoil\.pem$/;

interface TlsState {
  own: string | null;
  authorities: string | null;
  /** True when PostgreSQL has certainly read both files since they were written. */
  loaded: boolean | null;
  settings: Record<string, string>;
  /** Where PostgreSQL offers TLS. Null if the panel reaches it there anyway: in its local socket, PostgreSQL offers none. */
  port: number | null;
}

/** Returns `keepTls`, one call at a time: a regular check that began earlier must not undo an admin's change. */
export function createKeepTls(pool: DatabasePool, checksCertificate: boolean): TlsPort['keepTls'] {
  let last: Promise<unknown> = Promise.resolve();
  return (identity) => {
    const done = last.then(() => keepTls(pool, identity, checksCertificate));
    last = Promise.allSettled([done]);
    return done;
  };
}

/**
 * See `TlsPort`. The files stay when TLS is turned off: a clone of this server may have begun before, and PostgreSQL does not
 * start if its settings name a certificate that is missing.
 */
export async function keepTls(
  pool: DatabasePool,
  identity: TlsIdentity | null,
  checksCertificate = false,
): Promise<void> {
  const now = await pool.session(readState);
  if (identity === null || checksCertificate) {
    if (now.settings['ssl_cert_file'] === TLS_OWN_FILE) await pool.session(resetSettings);
    if (identity !== null) throw new Fault('HOST_FAULT', OTHER_CERTIFICATE_SENTENCE);
    return;
  }
  const { secret, trustedSecrets, nodeId } = identity;
  const nowMs = pool.clock.nowMs();
  const files: [name: string, text: string][] = [];
  if (!holdsAuthorities(now.authorities ?? '', trustedSecrets)) {
    files.push([TLS_AUTHORITIES_FILE, await authoritiesOf(trustedSecrets)]);
  }
  if (!isCurrentCertificate(now.own ?? '', secret, nodeId, nowMs)) {
    files.push([TLS_OWN_FILE, await makeServerCertificate(secret, nodeId, nowMs)]);
  }
  for (const [name, text] of files) await writeFile(pool, name, text);
  const isSet = Object.entries(SETTINGS).every(([name, value]) => now.settings[name] === value);
  if (isSet && files.length === 0 && now.loaded === true) return;
  await pool.session(applySettings);
  await requireTls(pool, trustedSecrets, now.port === null ? {} : { host: '127.0.0.1', port: now.port });
}

/** See `TlsPort`. */
export async function readTlsAbility(pool: DatabasePool, checksCertificate: boolean): Promise<TlsAbility> {
  const rows = await pool.query<SslSetting>("SELECT name, setting, source FROM pg_settings WHERE name LIKE 'ssl%'");
  return {
    cannotOffer: checksCertificate ? OTHER_CERTIFICATE_SENTENCE : findRefusal(rows),
    ownFile: await findOwnFile(pool, rows),
  };
}

interface SslSetting {
  name: string;
  setting: string;
  source: string;
}

function valueIn(rows: readonly SslSetting[], wanted: string): string {
  return rows.find(({ name }) => name === wanted)?.setting ?? '';
}

function findRefusal(rows: readonly SslSetting[]): Sentence | null {
  if (valueIn(rows, 'ssl_library') === '') return say('PostgreSQL was built without TLS.');
  // The command line overrides ALTER SYSTEM.
  const isFixed = ({ name, setting, source }: SslSetting): boolean =>
    source === 'command line' && Object.entries(SETTINGS).some((ours) => ours[0] === name && ours[1] !== setting);
  const fixed = rows.find(isFixed);
  if (fixed !== undefined) return say("PostgreSQL's command line sets {setting}.", { setting: fixed.name });
  try {
    // PostgreSQL checks this list only while TLS is on. Node reads it with OpenSSL too.
    createSecureContext({ ciphers: valueIn(rows, 'ssl_ciphers') });
    return null;
  } catch {
    return say('PostgreSQL does not offer TLS, because its ssl_ciphers names no known cipher.');
  }
}

async function findOwnFile(pool: DatabasePool, rows: readonly SslSetting[]): Promise<string | null> {
  if (valueIn(rows, 'ssl') !== 'on') return null;
  const authority = valueIn(rows, 'ssl_ca_file');
  // After a disbanding, PostgreSQL may still have the files of the former cluster.
  if (authority !== '' && authority !== TLS_AUTHORITIES_FILE) return authority;
  const certificate = valueIn(rows, 'ssl_cert_file');
  if (certificate === TLS_OWN_FILE) return null;
  return SNAKEOIL.test(certificate) && !(await isSignedByAuthority(pool, certificate)) ? null : certificate;
}

/** Some admins copy their certificate over Debian's. */
async function isSignedByAuthority(pool: DatabasePool, file: string): Promise<boolean> {
  const rows = await pool.query<{ pem: Buffer | null }>('SELECT pg_read_binary_file($1, 0, 100000, true) AS pem', [
    file,
  ]);
  const { pem } = onlyRow(rows);
  try {
    const { issuer, subject } = new X509Certificate(pem ?? '');
    return issuer !== subject;
  } catch {
    // A missing or damaged file is no certificate to keep.
    return false;
  }
}

/** See `TlsPort`. */
export async function membersByTls(pool: DatabasePool): Promise<number[]> {
  // A new clone still shows main's own certificate. So the certificate proves a member, and the name says which.
  const rows = await pool.query<{ name: string; subject: string | null }>(
    `SELECT application_name AS name, client_dn AS subject
       FROM pg_stat_replication JOIN pg_stat_ssl USING (pid) WHERE ssl`,
  );
  const ids = rows.map(({ name, subject }) => (isMemberSubject(subject) ? /^node_(\d+)$/.exec(name)?.[1] : undefined));
  return ids.filter((id) => id !== undefined).map(Number);
}

async function readState(session: Session): Promise<TlsState> {
  const rows = await session.query<TlsState>(
    `SELECT pg_read_file($1, 0, 100000, true) AS own, pg_read_file($2, 0, 100000, true) AS authorities,
            greatest((pg_stat_file($1, true)).modification, (pg_stat_file($2, true)).modification)
              < date_trunc('second', pg_conf_load_time()) AS loaded,
            CASE WHEN inet_server_addr() IS NULL THEN current_setting('port')::int END AS port,
            (SELECT json_object_agg(name, setting) FROM pg_settings WHERE name = ANY ($3)) AS settings`,
    [TLS_OWN_FILE, TLS_AUTHORITIES_FILE, Object.keys(SETTINGS)],
  );
  return onlyRow(rows);
}

async function writeFile(pool: DatabasePool, name: string, text: string): Promise<void> {
  const command = `umask 077; base64 -d > ${name}.new && sync -d ${name}.new && mv -f ${name}.new ${name}`;
  const work = (session: Session): Promise<void> => runOnServerWithSecret(session, command, Buffer.from(text));
  await pool.session(work, { discard: true });
}

async function applySettings(session: Session): Promise<void> {
  for (const [name, value] of Object.entries(SETTINGS)) {
    await session.query(`ALTER SYSTEM SET ${name} = ${pg.escapeLiteral(value)}`);
  }
  await reloadConfiguration(session);
}

async function resetSettings(session: Session): Promise<void> {
  for (const name of Object.keys(SETTINGS)) await session.query(`ALTER SYSTEM RESET ${name}`);
  await reloadConfiguration(session);
}

/**
 * Connects by TLS. If PostgreSQL cannot load a certificate in a reload, it only writes that into its log, and it would not
 * start again with these settings. So they are rolled back then.
 */
async function requireTls(pool: DatabasePool, trustedSecrets: readonly string[], at: Partial<Target>): Promise<void> {
  const ca = await authoritiesOf(trustedSecrets);
  try {
    await pool.letsIn({ ...at, ssl: { ca, checkServerIdentity: () => undefined } });
  } catch (error) {
    await pool.session(resetSettings);
    const reason = messageOf(error).replace(/\.$/, '');
    throw new Fault('HOST_FAULT', `PostgreSQL does not offer TLS with the certificate of the cluster: ${reason}.`, {
      cause: error,
    });
  }
}
