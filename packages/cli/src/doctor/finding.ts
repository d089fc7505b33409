/** One line of the doctor's report. The command line speaks English, so these sentences are not translated. */
export interface Finding {
  /** What the line is about, in one or two words. */
  readonly topic: string;
  readonly state: 'ok' | 'warning' | 'fault';
  readonly sentence: string;
  /** What to do. null: nothing, or the sentence says it. */
  readonly fix: string | null;
}

export const ok = (topic: string, sentence: string): Finding => ({ topic, state: 'ok', sentence, fix: null });

export const warning = (topic: string, sentence: string, fix: string | null): Finding => ({
  topic,
  state: 'warning',
  sentence,
  fix,
});

export const fault = (topic: string, sentence: string, fix: string | null): Finding => ({
  topic,
  state: 'fault',
  sentence,
  fix,
});

const words = { ok: 'ok', warning: 'WARNING', fault: 'FAULT' } as const;

/** Formats the report as text, with the faults first. */
export function describeFindings(findings: readonly Finding[]): string {
  const order = { fault: 0, warning: 1, ok: 2 } as const;
  const width = Math.max(...findings.map(({ topic }) => topic.length));
  return findings
    .toSorted((one, other) => order[one.state] - order[other.state])
    .flatMap(({ topic, state, sentence, fix }) => [
      `${words[state].padEnd(8)}${topic.padEnd(width)}  ${sentence}`,
      ...(fix === null ? [] : [`${' '.repeat(width + 10)}→ ${fix}`]),
    ])
    .join('\n');
}

/** Exit code of the command: 0 if all is well, 1 for a warning, 2 for a fault. */
export function exitCodeOf(findings: readonly Finding[]): 0 | 1 | 2 {
  if (findings.some(({ state }) => state === 'fault')) return 2;
  return findings.some(({ state }) => state === 'warning') ? 1 : 0;
}
