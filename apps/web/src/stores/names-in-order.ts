/** Keeps names in their own order inside Arabic sentences. */
import { i18n, type Messages } from '@lingui/core';
import { LOCALES } from '@proxpanel/contracts/messages/languages';
import { isCount } from '@proxpanel/contracts/messages/say';

/** A piece of a compiled text. `{name}` is `['name']`, and a plural is `['count', 'plural', { one: […], other: […] }]`. */
type Piece = string | readonly [name: string, type?: string, format?: unknown];

const OWN_ORDER = 'ownOrder';
const COUNT = 'count';

/**
 * Returns the texts changed so that each name, address and English word that is put into them keeps its own order. Without this,
 * "Silver 20+" would be shown as "+Silver 20", and the lag in "DC2: 5 s" would be read as part of the server's name.
 *
 * A name, or a date such as 2026-12-01, gets two invisible characters (U+2068, U+2069), unless `leftToRight` or a `say` sentence
 * has already marked it. A count gets its separators here, because a plural needs the number itself.
 */
export function withNamesInOrder(messages: Messages): Messages {
  i18n.setFormatters({ [OWN_ORDER]: markName, [COUNT]: markCount });
  return Object.fromEntries(Object.entries(messages).map(([id, pieces]) => [id, changed(pieces) as string]));
}

function markName(value: unknown): string {
  const text = String(value);
  return /[a-z]|\d-\d/i.test(text) && !/^[\u2066-\u2068]/.test(text) ? `\u2068${text}\u2069` : text;
}

function markCount(value: unknown): string {
  return typeof value === 'number' ? value.toLocaleString(LOCALES.ar) : markName(value);
}

function changed(pieces: unknown): unknown {
  return Array.isArray(pieces) ? (pieces as Piece[]).map(changedPiece) : pieces;
}

function changedPiece(piece: Piece): Piece {
  if (typeof piece === 'string') return piece;
  const [name, type, format] = piece;
  if (type === undefined) return [name, isCount(name) ? COUNT : OWN_ORDER];
  const forms = Object.entries(format as Record<string, unknown>).map(([form, pieces]) => [form, changed(pieces)]);
  return [name, type, Object.fromEntries(forms)];
}
