/**
 * Returns the value as JSON that PostgreSQL can store as jsonb. PostgreSQL refuses a NUL and half a surrogate pair, and a
 * person may send both in a reason. One such event would block the whole journal, and so the next role change. So this
 * function leaves out NULs, and replaces half a pair by U+FFFD.
 */
export function storedJson(value: unknown): string {
  return JSON.stringify(value, (_name, part: unknown) =>
    typeof part === 'string' ? part.replaceAll('\u0000', '').toWellFormed() : part,
  );
}
