/**
 * Pure functions that change the lines of a checklist. A line has ended when it is marked as done, or when a person has left
 * it out. When all lines have ended, the list is closed.
 */
import { titleOfLine, type Checklist, type ChecklistLine, type Takeover } from '@proxpanel/contracts/cluster/checklist';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { FoundLine } from '@proxpanel/failover/operations/checklist';

export interface Moment {
  readonly at: string;
  /** The node id of the server that is main now. */
  readonly nodeId: number;
}

/**
 * An open line of these kinds disappears when it no longer applies: its router or server has left the panel, or main has the rows.
 */
const MAY_GO: ReadonlySet<string> = new Set(['router', 'old_main', 'kept_rows', 'backup']);

/** Updates the open lines of the list with the findings of the panel. */
export function withFound(list: Checklist, found: readonly FoundLine[], now: Moment): Checklist {
  const kept = new Map(list.lines.map((line) => [line.key, line]));
  const keys = new Set(found.map(({ key }) => key));
  const others = list.lines.filter(({ key, kind, state }) => !keys.has(key) && !(MAY_GO.has(kind) && state === 'open'));
  // Images that have never differed are no task.
  const tasks = found.filter(({ key, kind, isDone }) => kind !== 'uploads' || !isDone || kept.has(key));
  const lines = [...tasks.map((line) => merged(line, kept.get(line.key), now)), ...others];
  return withLines(list, lines, now);
}

/** Records what was really lost, as the old main found. null: not known yet. */
export function withProvedLoss(
  list: Checklist,
  lostBytes: number | null,
  missing: Pick<Takeover, 'missing_rows' | 'missing_changes' | 'missing_renewals'> | null,
): Checklist {
  const takeover = {
    ...list.takeover,
    ...(lostBytes === null ? {} : { proved_lost_bytes: lostBytes }),
    ...missing,
  };
  return { ...list, takeover };
}

function merged({ isDone, isByHand, ...line }: FoundLine, kept: ChecklistLine | undefined, now: Moment): ChecklistLine {
  if (kept !== undefined && kept.state !== 'open') return kept;
  const { params, ...told } = line;
  return {
    ...told,
    params: { ...params },
    by_hand: isByHand,
    state: isDone ? 'done' : 'open',
    settled: isDone ? { at: now.at, by: null, node_id: now.nodeId, reason: null } : null,
  };
}

export interface Settling {
  readonly keys: readonly string[];
  readonly state: ChecklistLine['state'];
  readonly by: string;
  readonly reason: string | null;
}

/** Gives the named lines the new state. A line that already has this state does not change. */
export function withSettled(list: Checklist, { keys, state, by, reason }: Settling, now: Moment): Checklist {
  const lines = list.lines.map((line): ChecklistLine => {
    if (!keys.includes(line.key) || line.state === state) return line;
    return { ...line, state, settled: state === 'open' ? null : { at: now.at, by, node_id: now.nodeId, reason } };
  });
  return withLines(list, lines, now);
}

function withLines(list: Checklist, lines: readonly ChecklistLine[], { at }: Moment): Checklist {
  const isClosed = lines.length > 0 && lines.every(({ state }) => state !== 'open');
  return { ...list, lines: inOrder(lines), closed_at: isClosed ? (list.closed_at ?? at) : null };
}

/** The order of the lines on the page, by their kind. */
const ORDER = ['writes', 'redis', 'dns', 'certificate', 'router', 'uploads', 'old_main', 'kept_rows', 'backup', 'tell'];

function inOrder(lines: readonly ChecklistLine[]): ChecklistLine[] {
  return lines.toSorted((one, other) => ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind));
}

/** A sentence names at most this many lines, and only counts the others. A provider may have hundreds of routers. */
const NAMED_LINES = 3;

export function sayLines(lines: readonly ChecklistLine[]): Sentence[] {
  const named = lines.slice(0, NAMED_LINES).map((line) => say('“{title}”', { title: sayTitle(line) }));
  const count = lines.length - named.length;
  return count === 0 ? named : [...named, say('{count} more', { count })];
}

/** The page has a translation of each title, with a placeholder for the name in it. */
function sayTitle(line: ChecklistLine): Sentence {
  const { kind, name } = line;
  const text = titleOfLine({ kind, name: name === null ? null : '{name}' });
  return { sentence: titleOfLine(line), said: [{ text, values: name === null ? {} : { name } }] };
}
