/** A replica begins with a snapshot of main's Redis, and cannot load one of a newer format (docs/safety.md#redis). */

/** The first version of Redis that writes each snapshot format (RDB), newest first. */
const FORMATS = [
  { major: 7, minor: 4, format: 12 },
  { major: 7, minor: 2, format: 11 },
  { major: 7, minor: 0, format: 10 },
  { major: 5, minor: 0, format: 9 },
] as const;
/** Valkey began as a copy of Redis 7.2, and loads none of Redis' later formats. */
const VALKEY_FORMAT = 11;

function formatOf(software: string): number | undefined {
  if (software.startsWith('Valkey ')) return VALKEY_FORMAT;
  const [, major = NaN, minor = NaN] = /^Redis (\d+)\.(\d+)/.exec(software)?.map(Number) ?? [];
  return FORMATS.find((first) => major > first.major || (major === first.major && minor >= first.minor))?.format;
}

/** Takes names such as "Redis 7.0.15". False also if a format is not known. */
export function isTooOldToCopy(replica: string, main: string): boolean {
  const [loaded, written] = [formatOf(replica), formatOf(main)];
  return loaded !== undefined && written !== undefined && loaded < written;
}
