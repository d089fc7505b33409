/** Searches subscribers' notes, which hold a person's name and phone number (docs/panel.md#finding-a-subscriber). */
import { sql, type RawBuilder, type SqlBool } from 'kysely';
import { escapeLike } from '../connections/escape-like.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { noteKey } from '../migrations/search-indexes.ts';
import { allOf, anyOf, type Condition } from './conditions.ts';
import { digitsInNote, inNameOtherwise, phoneNumberOf } from './phone-search.ts';
import { containingByIndex, TRIGRAM } from './subscriber-search.ts';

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

/** Matches the notes that contain all words, in any order. null: every word is too short for the index. */
function inNote(words: readonly string[]): RawBuilder<SqlBool> | null {
  if (!words.some(isLongEnough)) return null;
  const key = sql.raw(noteKey('subscribers.note'));
  return allOf(words.map((word) => sql<SqlBool>`${key} LIKE '%' || ${keyOfWord(word)} || '%'`));
}

/** Matches notes, and names that are a phone number in another spelling. null: the search is too short. */
function beyondPlainName(search: string): RawBuilder<SqlBool> | null {
  // Before it is escaped, because a wide percent sign becomes an ordinary one.
  const text = search.normalize('NFKC');
  const number = phoneNumberOf(text);
  if (number === null) return inNote(text.split(/[\s,\u060c]+/).filter((word) => word !== ''));
  const matches = [inNote([digitsInNote(number)]), inNameOtherwise(search, number)].filter((match) => match !== null);
  return matches.length === 0 ? null : anyOf(matches);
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
  const match = beyondPlainName(search);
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
