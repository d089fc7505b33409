import type { SetupLine } from '@proxpanel/contracts/health/setup-list';

/** One line of the doctor's report. The command line speaks English, so these sentences are not translated. */
export interface Finding {
  /** What the line is about, in one or two words. */
  readonly topic: string;
  readonly state: 'ok' | 'warning' | 'fault';
  readonly sentence: string;
  /** What to do. null: nothing, or the sentence says it. */
  readonly fix: string | null;
  /** Only for a line of the set-up list. `state` is then `ok`, because an open line is no warning. */
  readonly setup?: SetupLine['state'];
}

export const ok = (topic: string, sentence: string): Finding => ({ topic, state: 'ok', sentence, fix: null });

/** Worth doing, but changes no exit code. */
export const note = (topic: string, sentence: string, fix: string): Finding => ({ ...ok(topic, sentence), fix });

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
const setupWords = { open: 'OPEN', done: 'ok', declined: 'ok', unknown: 'unknown' } as const;

function wordOf({ state, fix, setup }: Finding): string {
  if (setup !== undefined) return setupWords[setup];
  return state === 'ok' && fix !== null ? 'NOTE' : words[state];
}

/** Formats the report as text, with the faults first and the set-up list last. */
export function describeFindings(findings: readonly Finding[]): string {
  const order = { fault: 0, warning: 1, ok: 2 } as const;
  const placeOf = ({ state, setup }: Finding): number => order[state] + (setup === undefined ? 0 : 1);
  const width = Math.max(...findings.map(({ topic }) => topic.length));
  return findings
    .toSorted((one, other) => placeOf(one) - placeOf(other))
    .flatMap((finding) => [
      `${wordOf(finding).padEnd(8)}${finding.topic.padEnd(width)}  ${finding.sentence}`,
      ...(finding.fix?.split('\n') ?? []).map((step) => `${' '.repeat(width + 10)}→ ${step}`),
    ])
    .join('\n');
}

/** Exit code of the command: 0 if all is well, 1 for a warning, 2 for a fault. */
export function exitCodeOf(findings: readonly Finding[]): 0 | 1 | 2 {
  if (findings.some(({ state }) => state === 'fault')) return 2;
  return findings.some(({ state }) => state === 'warning') ? 1 : 0;
}
