/**
 * The indexes for finding notes, invoices and entries of the audit log. A query uses one only if it has the same expression, so
 * the queries import them from here. Building them blocks writes to their table, but no reads, and so no sign-in. Each table has
 * its own migration, so that waiting writes get through in between.
 */

/** In bytes, so that the statement is ASCII and valid in a database of any encoding. */
const utf8 = (text: string): string => `E'${Buffer.from(text).toString('hex').replaceAll(/../g, '\\x$&')}'`;

/** Both kinds of eastern digits, and the Arabic letters that people type for each other. */
const VARIANTS = utf8('٠١٢٣٤٥٦٧٨٩۰۱۲۳۴۵۶۷۸۹ةىیک');
const USUAL = utf8('01234567890123456789هييك');
/** Accents, vowel signs, the tatweel, dashes and direction marks. */
const MARKS = String.raw`'[\u0300-\u036f\u061c\u0640\u064b-\u065f\u200b-\u2015\u202a-\u202e\u2066-\u2069]'`;
/** They stand between the groups of a phone number, and the parts of a name. */
const SEPARATORS = ' -./()+';

/**
 * A text as the search compares it: without case, accents and separators. `normalize` needs UTF-8. In a database with one byte
 * for each character, the second branch never runs.
 */
export const noteKey = (text: string): string => `
  translate(lower(CASE WHEN octet_length(${text}) = length(${text}) THEN ${text}
                       ELSE translate(regexp_replace(normalize(${text}, NFKD), ${MARKS}, '', 'g'), ${VARIANTS}, ${USUAL}) END),
            '${SEPARATORS}', '')`;

/** An entry of a B-tree has at most 2 704 bytes, and plain SQL can store longer texts. "C" sorts alike on every server. */
export const shortKey = (text: string): string => `(left(${text}, 100) COLLATE "C")`;

export const INVOICE_NAME = shortKey('lower(subscriber_name)');
export const AUDIT_ACTOR = '(actor COLLATE "C")';
export const AUDIT_ENTITY = '(entity COLLATE "C")';
export const AUDIT_ID = shortKey('entity_id');
/** The name in an entry, which is a text or [before, after]. `->> 0` reads both. So it is the name before a change. */
export const AUDIT_NAME = shortKey(`lower(coalesce(changes -> 'username' ->> 0, changes -> 'name' ->> 0))`);

/** An index on an expression has no statistics until then. Those of a still empty table would mislead prepared statements. */
const analyze = (table: string): string =>
  `DO $$ BEGIN IF EXISTS (SELECT FROM ${table} OFFSET 1000) THEN ANALYZE ${table}; END IF; END $$`;

export const NOTE_INDEX = [
  // Each search reads the whole pending list, which every session's start and stop makes longer.
  `CREATE INDEX IF NOT EXISTS subscribers_by_note ON subscribers USING gin (${noteKey('note')} gin_trgm_ops)
     WITH (gin_pending_list_limit = 512)`,
  analyze('subscribers'),
] as const;

export const INVOICE_INDEXES = [
  'CREATE INDEX IF NOT EXISTS invoices_by_time ON invoices (issued_at, id)',
  'CREATE INDEX IF NOT EXISTS invoices_by_status ON invoices (status COLLATE "C", issued_at, id)',
  `CREATE INDEX IF NOT EXISTS invoices_by_name ON invoices (${INVOICE_NAME})`,
  analyze('invoices'),
] as const;

export const AUDIT_INDEXES = [
  'CREATE INDEX IF NOT EXISTS audit_log_by_time ON audit_log (at, id)',
  `CREATE INDEX IF NOT EXISTS audit_log_by_actor ON audit_log (${AUDIT_ACTOR}, at, id)`,
  `CREATE INDEX IF NOT EXISTS audit_log_by_entity ON audit_log (${AUDIT_ENTITY}, at, id)`,
  `CREATE INDEX IF NOT EXISTS audit_log_by_record ON audit_log (${AUDIT_ID})`,
  `CREATE INDEX IF NOT EXISTS audit_log_by_name ON audit_log (${AUDIT_NAME}) WHERE ${AUDIT_NAME} IS NOT NULL`,
  analyze('audit_log'),
] as const;
