/** Writes pg_hba.conf so that a mistake can lock nobody out (docs/joining.md#pg_hbaconf). */
import { hash } from 'node:crypto';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { IS_IN_MAIN_HBA_FILE } from '@proxpanel/failover/versions/postgres-versions';
import { withHbaBlock } from '../formats/hba-block.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { runOnServer, shellWord } from './server-files.ts';

/** Advisory-lock key; must be unique among our locks. */
const HBA_LOCK = 7_220_003;
const WRITE_TIMEOUT_MS = 20_000;
const MAX_TRIES = 3;

interface HbaState {
  path: string;
  bytes: Buffer;
  /**
   * True when PostgreSQL has certainly read this file since it was written. False when that is not certain, because the
   * file's time is in whole seconds.
   */
  loaded: boolean;
}

/**
 * Makes our marked block contain exactly these lines. Writes nothing when it already does. PostgreSQL's own parser checks
 * the new file before PostgreSQL loads it. If the parser finds an error, the old bytes are restored. Each change is
 * logged with the new lines, because they say who may connect.
 *
 * Main and secondary use the same method. Large objects (`lo_export`) are no alternative: they cannot be created in
 * recovery, they need a commit, and they empty the file before they write it. Here the bytes go as base64 through a pipe
 * into a second file. The second file then replaces the first in one step.
 *
 * @throws Fault INVALID_REQUEST (a line of another form), HOST_FAULT with PostgreSQL's reason.
 */
export async function writeHbaBlock(pool: DatabasePool, lines: readonly string[]): Promise<void> {
  await pool.session(
    async (session) => {
      // If two calls write at the same time, the second must see what the first has written.
      await session.query('SELECT pg_advisory_lock($1)', [HBA_LOCK]);
      for (let tries = 1; !(await writeLocked(session, lines, pool.log)); tries += 1) {
        if (tries === MAX_TRIES)
          throw new Fault('HOST_FAULT', 'pg_hba.conf was not written, because another program keeps changing it.');
      }
      await session.query('SELECT pg_advisory_unlock($1)', [HBA_LOCK]);
    },
    { timeoutMs: WRITE_TIMEOUT_MS },
  );
}

/** Returns false if somebody else has changed the file meanwhile. That edit stays. */
async function writeLocked(session: Session, lines: readonly string[], log: LogPort): Promise<boolean> {
  const old = await readHba(session);
  const wanted = withHbaBlock(old.bytes, lines);
  if (wanted.equals(old.bytes)) {
    // An earlier call wrote the file and was interrupted before its reload.
    if (!old.loaded) await reloadConfiguration(session);
    return true;
  }
  try {
    if (!(await replaceBytes(session, old, wanted))) return false;
    await assertParsed(session, lines.length);
  } catch (error) {
    // There was no reload yet, so PostgreSQL has never used the new file.
    const left = await readHba(session);
    if (!left.bytes.equals(old.bytes)) await replaceBytes(session, left, old.bytes);
    throw error;
  }
  log.info({ path: old.path, lines }, "updated the cluster's block in pg_hba.conf");
  await reloadConfiguration(session);
  return true;
}

async function readHba(session: Session): Promise<HbaState> {
  const rows = await session.query<HbaState>(
    `SELECT path, pg_read_binary_file(path) AS bytes,
            (pg_stat_file(path)).modification < date_trunc('second', pg_conf_load_time()) AS loaded
       FROM (SELECT current_setting('hba_file') AS path) AS setting`,
  );
  return onlyRow(rows);
}

/**
 * Writes a new file with the same owner and mode beside the old one, and moves it over the old one. In two cases it has to
 * write into the old file: PostgreSQL may not write to the directory, or the file is mounted by itself into a container
 * (EBUSY). A symbolic link stays a link.
 *
 * An admin's editor takes no lock, so the file is compared with `old` at the last moment. Returns whether it holds `bytes` now.
 */
async function replaceBytes(session: Session, old: HbaState, bytes: Buffer): Promise<boolean> {
  const command = `
    f=$(readlink -f ${shellWord(old.path)}) && n="$f.proxpanel-new" || exit 1
    is_unchanged() { [ "$(sha256sum < "$f")" = '${hash('sha256', old.bytes)}  -' ]; }
    if cp -p "$f" "$n"; then
      base64 -d > "$n" && sync -d "$n" || { rm -f "$n"; exit 1; }
      is_unchanged || { rm -f "$n"; exit 0; }
      mv -f "$n" "$f" || { cat "$n" > "$f" && rm -f "$n"; }
    elif is_unchanged; then
      base64 -d > "$f"
    else
      cat > /dev/null
    fi`;
  await runOnServer(session, command, bytes);
  return (await readHba(session)).bytes.equals(bytes);
}

async function assertParsed(session: Session, lineCount: number): Promise<void> {
  // This view parses the file as it is now, loaded or not. For some lines PostgreSQL gives only a warning (hostssl without
  // TLS). Such a line does not prevent the reload, so it is left to the admin. In one of our lines a warning counts as an
  // error: that line would admit nobody.
  const errors = await session.query<{ problem: string }>(
    `SELECT format('line %s: %s', line_number, error) AS problem FROM pg_hba_file_rules
      WHERE error IS NOT NULL AND (type IS NULL OR (line_number BETWEEN 2 AND $1 AND ${IS_IN_MAIN_HBA_FILE}))`,
    [lineCount + 1],
  );
  if (errors.length > 0) {
    const problems = errors.map((row) => row.problem).join('; ');
    throw new Fault('HOST_FAULT', `pg_hba.conf was left as it was, since PostgreSQL finds errors in it: ${problems}.`);
  }
  // Line 1 of the file is the begin mark of our block, so our lines start at line 2.
  const [row] = await session.query<{ ours: number }>(
    `SELECT count(*)::int AS ours FROM pg_hba_file_rules
      WHERE line_number BETWEEN 2 AND $1 AND ${IS_IN_MAIN_HBA_FILE}`,
    [lineCount + 1],
  );
  if (lineCount > 0 && row?.ours !== lineCount) {
    throw new Fault('HOST_FAULT', 'pg_hba.conf was left as it was: PostgreSQL did not read the new lines in it.');
  }
}
