/** Transaction ids have 32 bits, and begin again at 3 after the last one. A busy database gets there within three years. */

const FIRST_XID = 3;
const LAST_XID = 2 ** 32 - 1;

/** Only for two ids that are less than 2^31 transactions apart. */
export const isOlderXid = (left: number, right: number): boolean => ((left - right) | 0) < 0;

export const xidAfter = (xid: number): number => (xid === LAST_XID ? FIRST_XID : xid + 1);

/**
 * Returns an SQL condition: the transaction in the parameter `since`, or a later one, wrote this row. A frozen row keeps its `xmin`, whose
 * age is negative after 2^31 transactions. After 2^32 it may look recent again, so the condition errs only towards true.
 */
export const writtenSinceSql = (xmin: string, since: string): string =>
  `(age(${xmin}) BETWEEN 0 AND age(${since}::text::xid))`;
