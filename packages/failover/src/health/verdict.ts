/**
 * Says in one verdict how the cluster is, what that means and what to do next (docs/verdict.md). The page, the command line
 * and every notice use the same verdict, so that they never contradict each other.
 */
import type { VerdictFacts } from './verdict-facts.ts';
import { ROWS_OF_CHANGES } from './verdict-of-changes.ts';
import { ROWS_OF_COPIES, ROWS_OF_JOINING } from './verdict-of-copies.ts';
import { ROWS_ABOUT_MAIN } from './verdict-of-main.ts';
import { ROW_OF_START, ROWS_OF_OUTLOOK } from './verdict-of-outlook.ts';
import { ROWS_OF_SERVICES } from './verdict-of-services.ts';
import type { Finding, Topic, VerdictRow } from './verdict-row.ts';

const ROWS: readonly VerdictRow[] = [
  ...ROWS_ABOUT_MAIN,
  ...ROWS_OF_CHANGES,
  ...ROWS_OF_COPIES,
  ...ROWS_OF_SERVICES,
  ...ROWS_OF_JOINING,
  ...ROWS_OF_OUTLOOK,
];

/** The rows in order of urgency. The first row that applies is the headline. */
export const VERDICT_ROWS: readonly VerdictRow[] = [...ROWS, ROW_OF_START];

export interface Verdict extends Finding {
  /** The other rows that apply now, in the same order. */
  readonly also: readonly Finding[];
}

/**
 * @param firstSeen returns when this server first saw that the row with this code applies (ISO 8601). null: it did not apply
 *   before.
 */
export function judgeVerdict(facts: VerdictFacts, firstSeen: (code: string) => string | null): Verdict {
  const told = new Set<Topic>();
  const findings: Finding[] = [];
  for (const row of ROWS) {
    if (isTold(row.topic, told)) continue;
    const finding = row.find(facts, firstSeen);
    if (finding === null) continue;
    told.add(row.topic);
    findings.push(finding);
  }
  const list = findings.find(({ code }) => code === 'took_over');
  const isNote = list?.level === 'protected';
  const [headline, ...also] = withNothingHidden(isNote ? findings.filter((finding) => finding !== list) : findings);
  const only = headline ?? ROW_OF_START.find(facts, firstSeen);
  // Equivalent mutant (ConditionalExpression 2): The last row always holds.
  // Equivalent mutant (CallExpression 1): The last row of the table is always true.
  if (only === null) throw new Error('The last row of the verdict holds always.');
  return { ...only, also: isNote ? [...also, list] : also };
}

/** The checklist after a failover can wait. So a finding that needs a person now comes before it. */
function withNothingHidden(findings: readonly Finding[]): readonly Finding[] {
  const urgent = findings.find(({ level }) => level === 'act_now');
  if (findings[0]?.code !== 'took_over' || urgent === undefined) return findings;
  return [urgent, ...findings.filter((finding) => finding !== urgent)];
}

function isTold(topic: Topic, told: ReadonlySet<Topic>): boolean {
  if (topic === 'rest') return false;
  return told.has('main') || (topic !== 'failover' && told.has(topic));
}
