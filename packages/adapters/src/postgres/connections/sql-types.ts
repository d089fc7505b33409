/** Converts values of PostgreSQL into the forms that the API uses. */
import pg from 'pg';

const INT8 = 20;
const TIME = 1083;
const TIMESTAMPTZ = 1184;

const parseTimestamp = pg.types.getTypeParser(TIMESTAMPTZ) as (text: string) => Date;

/**
 * Converts a bigint into a number. Throws above 2^53, because a rounded counter or id would be wrong and nobody would
 * notice.
 */
function parseInt8(text: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value)) throw new RangeError(`The bigint ${text} does not fit into a JavaScript number.`);
  return value;
}

const parsers: Readonly<Record<number, (text: string) => unknown>> = {
  [INT8]: parseInt8,
  // Turns `08:30:00` into `08:30`: bandwidth rules have no seconds.
  [TIME]: (text) => text.slice(0, 5),
  // Returns ISO 8601 in UTC with milliseconds, as `timestampSchema` requires.
  [TIMESTAMPTZ]: (text) => parseTimestamp(text).toISOString(),
};

/** Every connection of this folder uses these parsers. The driver's global parsers stay unchanged. */
export const sqlTypes: pg.CustomTypesConfig = {
  getTypeParser(oid, format) {
    const own = format === 'binary' ? undefined : parsers[oid];
    return own ?? (pg.types.getTypeParser(oid, format) as unknown);
  },
};
