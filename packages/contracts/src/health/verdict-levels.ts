/** The levels of the verdict (docs/verdict.md#levels). Without schemas, so that the page's first load stays small. */
export const verdictLevels = [
  'protected',
  'by_hand',
  'at_risk',
  'act_now',
  'unprotected',
  'changing',
  'no_news',
] as const;
export type VerdictLevel = (typeof verdictLevels)[number];

/** The harm that a finding does, the worst first (docs/verdict.md#the-headline). */
export const ranks = ['no_writer', 'two_writers', 'missing_data', 'no_spare', 'paused', 'paperwork', 'none'] as const;
export type Rank = (typeof ranks)[number];

/** The level in words, for page and command line. */
export const verdictLevelWords: Readonly<Record<VerdictLevel, string>> = {
  protected: 'Protected',
  by_hand: 'By hand',
  at_risk: 'At risk',
  act_now: 'Act now',
  unprotected: 'Not protected',
  changing: 'Changing',
  no_news: 'No news',
};

/** Codes of the level `act_now` for which nobody has to act: another server takes over by itself. */
const takesOverByItself: ReadonlySet<string> = new Set(['main_lost_counting', 'main_lost_arbiter']);

/** Returns whether the level word is "Main lost" in place of "Act now", because nobody has to act. */
export function isOnlyLost({ code, level }: { readonly code: string; readonly level: VerdictLevel }): boolean {
  return level === 'act_now' && takesOverByItself.has(code);
}

interface Ranked {
  readonly code: string;
  readonly level: VerdictLevel;
  readonly rank?: Rank | undefined;
}

/** Returns whether `finding` is the note about a past failover, below an alarm. People would take it for a part of that alarm. */
export function isOldNews(finding: Ranked, { level, rank = 'none' }: Ranked): boolean {
  const isAlarm = level === 'act_now' || (level === 'at_risk' && ranks.indexOf(rank) <= ranks.indexOf('no_spare'));
  return isAlarm && finding.code === 'took_over' && finding.level === 'protected';
}

/** `changing` and `no_news` are 1: a program that waits for 0 must not go on before it is known that all is well. */
const exitCodes: Readonly<Record<VerdictLevel, 0 | 1 | 2>> = {
  protected: 0,
  by_hand: 0,
  unprotected: 0,
  at_risk: 1,
  changing: 1,
  no_news: 1,
  act_now: 2,
};

/** Returns the worst of this server's own findings, with its exit code (docs/command-line.md#status). */
export function worstOf<Finding extends { readonly level: VerdictLevel; readonly seen_by?: number | undefined }>(
  verdict: Finding & { readonly also: readonly Finding[] },
): { readonly finding: Finding; readonly exitCode: 0 | 1 | 2 } {
  const [own = verdict] = [verdict, ...verdict.also].filter(({ seen_by: other }) => other === undefined);
  const finding = verdict.also.reduce<Finding>(
    (worst, other) => (exitCodes[other.level] > exitCodes[worst.level] ? other : worst),
    own,
  );
  return { finding, exitCode: exitCodes[finding.level] };
}
