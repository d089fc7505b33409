/** The one table of what can be true of a cluster. Verdict, notices and exit codes are views of its result (docs/verdict.md). */
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { ROWS_OF_BACKUPS } from './backup-rules.ts';
import type { VerdictFacts } from './facts.ts';
import { compareHarm, compareRanks } from './harm.ts';
import { ROW_OF_REBOOT } from './reboot-rules.ts';
import type { Traits } from './traits.ts';
import { ROWS_OF_CHANGES } from './switchover-rules.ts';
import { ROWS_OF_COPIES, ROWS_OF_JOINING } from './secondary-rules.ts';
import { ROWS_ABOUT_MAIN } from './main-rules.ts';
import { ROW_OF_START, ROWS_OF_NO_TAKEOVER, ROWS_OF_OUTLOOK } from './protection-rules.ts';
import { ROW_OF_FAILING_TAKEOVER, ROW_OF_UNKNOWN_READINESS, ROWS_OF_READINESS } from './readiness-rules.ts';
import { ROW_OF_ARBITER_BESIDE, ROWS_OF_SERVICES } from './service-rules.ts';
import { ROWS_OF_REPLICATION } from './replication-rules.ts';
import { ROWS_OF_NOTIFICATIONS } from './notification-rules.ts';
import { ROW_OF_UNKNOWN_TIME_ZONE } from './time-zone-rules.ts';
import { ROWS_OF_DISKS } from './disk-rules.ts';
import { ROWS_OF_RADIUS } from './radius-rules.ts';
import { ROWS_OF_CONFIGURATION } from './configuration-rules.ts';
import { ROWS_OF_SECURITY } from './security-rules.ts';
import type { FirstSeen, Topic, VerdictRow } from './rule.ts';
import { ROWS_OF_PLACEMENT } from './placement-rules.ts';
import { ROW_OF_NOT_STARTING, ROWS_OF_DAMAGE } from './damage-rules.ts';
import { ROWS_OF_PROCESSES } from './process-rules.ts';

/** Within one rank, in order of urgency. */
const ROWS: readonly VerdictRow[] = [
  ROW_OF_FAILING_TAKEOVER,
  ...ROWS_ABOUT_MAIN,
  ...ROWS_OF_CHANGES,
  ROW_OF_REBOOT,
  ...ROWS_OF_PROCESSES,
  ...ROWS_OF_DAMAGE,
  ...ROWS_OF_COPIES,
  ROW_OF_NOT_STARTING,
  ...ROWS_OF_SERVICES,
  ...ROWS_OF_READINESS,
  ROW_OF_ARBITER_BESIDE,
  ...ROWS_OF_JOINING,
  ...ROWS_OF_NO_TAKEOVER,
  ...ROWS_OF_REPLICATION,
  ...ROWS_OF_DISKS,
  ...ROWS_OF_RADIUS,
  ...ROWS_OF_CONFIGURATION,
  ...ROWS_OF_SECURITY,
  ROW_OF_UNKNOWN_TIME_ZONE,
  ...ROWS_OF_NOTIFICATIONS,
  ...ROWS_OF_BACKUPS,
  ...ROWS_OF_PLACEMENT,
  ROW_OF_UNKNOWN_READINESS,
  ...ROWS_OF_OUTLOOK,
];

const ROW_BY_CODE = new Map<string, VerdictRow>([...ROWS, ROW_OF_START].map((row) => [row.code, row]));

/** In the table's order. */
export const CONDITION_CODES: readonly string[] = [...ROW_BY_CODE.keys()];

/** A code of a newer member has the defaults. */
export function traitsOf(code: string): Traits {
  return ROW_BY_CODE.get(code) ?? { rank: 'paperwork' };
}

interface Match {
  readonly row: VerdictRow;
  readonly condition: Condition;
}

/** Returns all true conditions, also the suppressed ones. The first one is the verdict's headline. */
export function evaluateConditions(facts: VerdictFacts, firstSeen: FirstSeen): Condition[] {
  const match = (row: VerdictRow): Match[] => row.find(facts, firstSeen).map((condition) => ({ row, condition }));
  const byRank = ROWS.flatMap(match).toSorted((one, other) => compareRanks(one.condition, other.condition));
  const matches = suppress(byRank).toSorted((one, other) => compareHarm(one.condition, other.condition));
  const headline = headlineOf(matches);
  const first = headline === undefined ? match(ROW_OF_START) : [headline];
  return [...first, ...matches.filter((each) => each !== headline)].map(({ condition }) => condition);
}

function suppress(matches: readonly Match[]): Match[] {
  const topicCauseOf = ({ row }: Match): Match | undefined => {
    const first = matches.find((other) => outranks(other.row.topic, row.topic));
    return first?.row === row ? undefined : first;
  };
  const causes = matches.filter((match) => topicCauseOf(match) === undefined);
  return matches.flatMap((match) => {
    const cause = topicCauseOf(match) ?? causes.find((other) => explains(other, match));
    if (cause === undefined) return [match];
    // A suppressed problem is still true, but a suppressed promise is not.
    if (match.condition.level === 'protected') return [];
    return [{ ...match, condition: { ...match.condition, suppressed_by: cause.row.code } }];
  });
}

function outranks(cause: Topic, effect: Topic): boolean {
  return cause === 'main' ? effect !== 'rest' : cause === 'copy' && effect === 'copy';
}

function explains({ row, condition }: Match, effect: Match): boolean {
  const { suppressedBy = [] } = effect.row;
  if (row.explainsItsServer === true && effect.condition.node_id !== null)
    return effect.row !== row && effect.condition.node_id === condition.node_id;
  if (row.topic === 'main') return suppressedBy.includes('main') || suppressedBy.includes(row.code);
  return suppressedBy.includes(row.code) && [null, effect.condition.node_id].includes(condition.node_id);
}

function headlineOf(matches: readonly Match[]): Match | undefined {
  return matches.find(({ row, condition: { level, suppressed_by: cause } }) => {
    const isNote = level === null || (level === 'protected' && row.topic === 'rest');
    return cause === null && !isNote;
  });
}
