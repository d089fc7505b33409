/**
 * Sessions that were signed out before their end. Every request checks this list. So the list is in memory and needs no
 * query (docs/panel.md#sessions).
 */
export interface RevocationList {
  /** `untilMs`: when the session would have ended by itself. After that the entry may be removed. */
  add(jti: string, untilMs: number): void;
  has(jti: string): boolean;
  /** Returns the revoked sessions whose normal end has not passed yet, each with this end. */
  living(): [jti: string, untilMs: number][];
}

export function createRevocationList(nowMs: () => number): RevocationList {
  const untilByJti = new Map<string, number>();
  return {
    add(jti, untilMs) {
      untilByJti.set(jti, Math.max(untilMs, untilByJti.get(jti) ?? 0));
    },
    has: (jti) => untilByJti.has(jti),
    living() {
      const now = nowMs();
      for (const [jti, untilMs] of untilByJti) if (untilMs <= now) untilByJti.delete(jti);
      return [...untilByJti];
    },
  };
}
