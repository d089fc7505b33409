/** Tablespaces lie outside the data directory, so a clone needs space for them elsewhere on its machine. */
import type { DatabasePool } from '../connections/pool.ts';
import { shellWord, succeedsOnServer } from './server-files.ts';

/**
 * Returns the directories in which a clone of this server makes its tablespaces. This server may be a clone itself. Then its own
 * directories there have such a name at their end.
 */
export async function tablespaceHomes(pool: DatabasePool): Promise<readonly string[]> {
  const rows = await pool.query<{ home: string }>(
    `SELECT DISTINCT regexp_replace(location, '/proxpanel-[^/]*$', '') AS home
       FROM pg_tablespace, pg_tablespace_location(oid) AS location
      WHERE location <> '' ORDER BY home`,
  );
  return rows.map(({ home }) => home);
}

/** Returns the directories in which PostgreSQL's user cannot make another one. Makes none itself. */
export async function findUnwritable(pool: DatabasePool, directories: readonly string[]): Promise<readonly string[]> {
  if (directories.length === 0) return [];
  return pool.session(async (session) => {
    const unwritable: string[] = [];
    for (const directory of directories) {
      // The join script also makes the directories above, if they are missing.
      const climb = 'while [ ! -e "$d" ]; do d=$(dirname -- "$d"); done';
      const test = `d=${shellWord(directory)}; ${climb}; [ -d "$d" ] && [ -w "$d" ]`;
      if (!(await succeedsOnServer(session, test))) unwritable.push(directory);
    }
    return unwritable;
  });
}
