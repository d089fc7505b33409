/** Searches subscribers' notes, which hold a person's name and phone number (docs/panel.md#finding-a-subscriber). */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import { escapeLike } from '../connections/escape-like.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { noteKey } from '../migrations/search-indexes.ts';
import { allOf, anyOf, type Condition } from './conditions.ts';
import { containingByIndex, TRIGRAM } from './subscriber-search.ts';

const PHONE_NUMBER = /^[+(]*\d[\d\s\p{Pd}./()]{5,}$/u;
/** Without the country's and the area's code, which one of the two spellings may lack. */
const LOCAL_DIGITS = 7;

/** Returns what a note must contain, in any order. */
function wordsOf(search: string): string[] {
  if (!PHONE_NUMBER.test(search)) return search.split(/[\s,\u060c]+/).filter((word) => word !== '');
  const digits = search.replaceAll(/\D/g, '');
  return [/^\(?(?:\+|00)/.test(search) ? digits.slice(-LOCAL_DIGITS) : digits.replace(/^0/, '')];
}

/** The index's own expression, so that a word is normalised exactly like a note. A parameter replaces each placeholder. */
function keyOfWord(word: string): RawBuilder<string> {
  const [first = '', ...rest] = noteKey('\0').split('\0');
  return sql`${sql.raw(first)}${sql.join(
    rest.map((part) => sql`${escapeLike(word)}::text${sql.raw(part)}`),
    sql``,
  )}`;
}

/** The index knows only letters and digits. */
const isLongEnough = (word: string): boolean => (word.match(/(?!\u0640)[\p{L}\p{N}]/gu) ?? []).length >= TRIGRAM;

/** null: every word is too short for the index. */
function inNote(search: string): RawBuilder<SqlBool> | null {
  // Before it is escaped, because a wide percent sign becomes an ordinary one.
  const words = wordsOf(search.normalize('NFKC'));
  if (!words.some(isLongEnough)) return null;
  const key = sql.raw(noteKey('subscribers.note'));
  return allOf(words.map((word) => sql<SqlBool>`${key} LIKE '%' || ${keyOfWord(word)} || '%'`));
}

export interface NoteMatches {
  /** Matches the subscribers whose note or name contains the search text. */
  readonly condition: RawBuilder<SqlBool>;
  /** More than `most` notes match. */
  readonly isMany: boolean;
}

/**
 * Comparing a note is slow, so up to `most` matches among the rows of `scope` are compared only once, here. null: no note
 * matches, and the search for names is enough.
 */
export async function matchingNote(
  db: DatabasePool['db'],
  search: string,
  { scope, most }: { readonly scope: Condition; readonly most: number },
): Promise<NoteMatches | null> {
  const match = inNote(search);
  if (match === null) return null;
  // MATERIALIZED hides the limit from the planner, which would otherwise hope to meet matches early in the table.
  const { rows } = await sql<{ ids: number[] }>`
    WITH matches AS MATERIALIZED (SELECT id FROM subscribers WHERE ${scope} AND ${match})
    SELECT ARRAY(SELECT id FROM matches LIMIT ${most + 1}) AS ids`.execute(db);
  const ids = rows[0]?.ids ?? [];
  if (ids.length === 0) return null;
  const isMany = ids.length > most;
  const byNote = isMany ? match : sql<SqlBool>`subscribers.id = ANY (${ids}::integer[])`;
  return { condition: anyOf([containingByIndex(search), byNote]), isMany };
}
