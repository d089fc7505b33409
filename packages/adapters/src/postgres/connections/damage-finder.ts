/** Decides which of PostgreSQL's errors show damaged data (docs/safety.md#damage). */
import type { AdapterClock } from '@proxpanel/cluster/ports/ports';
import { DAMAGE_MESSAGE_LENGTH, type Damage } from '@proxpanel/contracts/cluster/damage';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { isCorruption, unusableFileOf } from './faults.ts';
import type { DatabasePool } from './pool.ts';

/** Errors that are closer together may share one passing cause, such as a table that is being dropped. */
const REPEATS_AFTER_MS = 1_000;
const FORGET_AFTER_MS = 3_600_000;
const MAX_SUSPECTS = 100;

// These take no lock, and open the file anew. A plain query could still use the open descriptor of a deleted file.
// A standby has no files of unlogged tables.
const OPEN_ALL_SQL = `
  SELECT count(pg_read_binary_file(pg_relation_filepath(oid), 0, 1)) FROM pg_class WHERE relpersistence = 'p'`;
// One read of PostgreSQL covers up to 16 blocks by default.
const READ_AGAIN_SQL = `
  SELECT length(pg_read_binary_file($1, $2::bigint % segment_blocks * block_bytes, 16 * block_bytes))
    FROM pg_class, (SELECT setting::bigint AS segment_blocks, current_setting('block_size')::bigint AS block_bytes
                      FROM pg_settings WHERE name = 'segment_size') AS sizes
   WHERE pg_relation_filepath(oid) = regexp_replace($1, '(_[a-z]+)?([.][0-9]+)?$', '')`;

/** A file that one error has named. */
interface Suspect {
  readonly sinceMs: number;
  readonly block: number;
  wasReadAgain: boolean;
}

export class DamageFinder {
  readonly #clock: AdapterClock;
  readonly #suspects = new Map<string, Suspect>();
  #damage: Damage | null = null;

  constructor(clock: AdapterClock) {
    this.#clock = clock;
  }

  /** Takes any error of a statement. */
  note(error: unknown): void {
    if (isCorruption(error)) return this.#found(error);
    const path = unusableFileOf(error);
    if (path !== null) this.#suspect(path, error);
  }

  /** Returns the last damage, once. */
  take(): Damage | null {
    const damage = this.#damage;
    this.#damage = null;
    return damage;
  }

  /**
   * Opens the file of each table and index, because nobody may read it before a takeover. Also repeats each read that has failed
   * once, unless its relation is gone. Needs a superuser.
   */
  async tryFiles(pool: DatabasePool): Promise<void> {
    for (const [path, suspect] of this.#suspects) {
      if (suspect.wasReadAgain || this.#clock.steadyMs() - suspect.sinceMs < REPEATS_AFTER_MS) continue;
      suspect.wasReadAgain = true;
      await this.#read(pool, READ_AGAIN_SQL, [path, suspect.block]);
    }
    await this.#read(pool, OPEN_ALL_SQL, []);
  }

  async #read(pool: DatabasePool, text: string, values: readonly unknown[]): Promise<void> {
    // Handled inside the session, so that the pool keeps it: on a failing disk, no new one may be able to begin.
    const onError = (error: unknown): void => {
      const path = unusableFileOf(error, 'genfile.c');
      if (path === null) throw error;
      this.#suspect(path, error);
    };
    try {
      await pool.session((session) => session.query(text, values).catch(onError));
    } catch (error) {
      // A time-out or a lost connection says nothing about the files.
      if (!(error instanceof Fault)) throw error;
    }
  }

  #suspect(path: string, error: unknown): void {
    const nowMs = this.#clock.steadyMs();
    for (const [other, { sinceMs }] of this.#suspects) {
      if (nowMs - sinceMs >= FORGET_AFTER_MS) this.#suspects.delete(other);
    }
    const known = this.#suspects.get(path);
    if (known === undefined && this.#suspects.size < MAX_SUSPECTS) {
      // In every language, the first number beside the path is the block.
      const block = Number(/\d+/.exec(messageOf(error).replace(path, ''))?.[0] ?? 0);
      this.#suspects.set(path, { sinceMs: nowMs, block, wasReadAgain: false });
    } else if (known !== undefined && nowMs - known.sinceMs >= REPEATS_AFTER_MS) {
      this.#suspects.delete(path);
      this.#found(error);
    }
  }

  #found(error: unknown): void {
    const message = messageOf(error).slice(0, DAMAGE_MESSAGE_LENGTH);
    this.#damage = { at: new Date(this.#clock.nowMs()).toISOString(), message };
  }
}
