/** Reads one line that `linelog reject_log` in conf/modules.conf has written. */
import type { Reject, RejectReason } from '@proxpanel/contracts/radius/rejects';

export interface RejectLine extends Omit<Reject, 'at'> {
  /** In FreeRADIUS' time zone, such as `2027-01-05T14:02:11`. */
  readonly localTime: string;
  /** null: release 2.2.0 has written the line. */
  readonly atMs: number | null;
}

const REASONS: ReadonlyMap<string, RejectReason> = new Map([
  ['unusable name', 'unusable_name'],
  ['router login not allowed', 'router_login'],
  ['expired', 'expired'],
  ['inactive', 'inactive'],
  ['unknown name', 'unknown_name'],
  ['no password stored', 'no_password_stored'],
  ['EAP not supported', 'eap'],
  ['no password sent', 'no_password_sent'],
  ['wrong password', 'wrong_password'],
]);

const pair = (attribute: string, group: string): string =>
  String.raw`(?:${attribute} = "(?<${group}>(?:[^"\\]|\\.)*)")?`;

/** Matches the whole line from its start, so that no text of a request can pass for another part. */
const LINE = new RegExp(
  [
    String.raw`^(?<day>\d{4}-\d\d-\d\d) (?<time>\d\d:\d\d:\d\d)(?:\.\d+)?`,
    String.raw` (?<reason>[A-Za-z ]+?)(?: \((?<method>[\w-]*)\))?:`,
    ` ${pair('User-Name', 'name')} from (?<address>[0-9a-f.:]+)`,
    ` ${pair('NAS-Identifier', 'router')} ${pair('Calling-Station-Id', 'caller')}`,
    String.raw`(?: at (?<seconds>\d{1,11})\.(?<micros>\d{1,6}))?$`,
  ].join(''),
  's',
);

/** policy.conf logs a text with one of these in hexadecimal. */
const HIDDEN = /[\u0080-\u009F\u2028-\u202E\u2066-\u2069]/;
const MAX_HEX_DIGITS = 250;
/** By the character after the backslash. Other escapes are octal. */
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\' };

/** Returns null for a damaged line, such as one that a full disk has cut off. */
export function parseRejectLine(line: string): RejectLine | null {
  const parts = LINE.exec(line)?.groups;
  if (parts === undefined) return null;
  const { day = '', time = '', reason = '', method, name = '', address = '', router, caller, seconds, micros } = parts;
  const localTime = `${day}T${time}`;
  if (Number.isNaN(Date.parse(`${localTime}Z`))) return null;
  return {
    localTime,
    atMs: seconds === undefined ? null : Number(seconds) * 1_000 + Math.floor(Number(micros) / 1_000),
    reason: REASONS.get(reason) ?? 'other',
    username: decodeName(unquote(name)),
    method: method ?? null,
    router_address: address,
    nas_identifier: router === undefined ? null : unquote(router),
    calling_station_id: caller === undefined ? null : unquote(caller),
  };
}

/** Returns the text that stands between the quotes in a line about this name. */
export function loggedName(name: string): string {
  if (HIDDEN.test(name)) return `0x${Buffer.from(name).toString('hex').slice(0, MAX_HEX_DIGITS)}`;
  return name.replaceAll(/["\\\p{Cc}]/gu, (character) => {
    const letter = Object.keys(ESCAPES).find((key) => ESCAPES[key] === character);
    return `\\${letter ?? (character.codePointAt(0) ?? 0).toString(8).padStart(3, '0')}`;
  });
}

/** Drops the zero byte with which some routers end their texts. A byte that is not UTF-8 becomes U+FFFD. */
function unquote(text: string): string {
  const unescaped = text.replaceAll(/\\([0-7]{3}|.)/gs, (_, escape: string) => {
    if (escape.length === 1) return ESCAPES[escape] ?? escape;
    const byte = Number.parseInt(escape, 8);
    return byte < 0x80 ? String.fromCodePoint(byte) : '\uFFFD';
  });
  return unescaped.endsWith('\0') ? unescaped.slice(0, -1) : unescaped;
}

/** A name such as `0xff` is no encoding, and stays as it is. */
function decodeName(name: string): string {
  const decoded = /^0x(?:[0-9a-f]{2})+$/.test(name) ? Buffer.from(name.slice(2), 'hex').toString() : '';
  return HIDDEN.test(decoded) ? decoded : name;
}
