import type { NodeStatus } from '@proxpanel/contracts/roles';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export interface NodeHealthFacts {
  readonly storedStatus: NodeStatus;
  /** Age of the node's last heartbeat. null: none has ever arrived. */
  readonly heartbeatAgeMs: number | null;
  /**
   * For how long this main can have heard heartbeats: since its promotion, or since its panel started. Missing: for ever.
   */
  readonly listeningMs?: number;
  readonly lateAfterMs: number;
  readonly offlineAfterMs: number;
  /** The last probe of the node failed. */
  readonly probeFailed: boolean;
  /** Main's WAL sender streams to this node. */
  readonly walFlowing: boolean;
  /** A base backup for the node runs, or the node's last heartbeat said that it is cloning. Default: false. */
  readonly cloning?: boolean;
  /** What the node last said about itself. null or missing: this process has not heard the node yet. */
  readonly standing?: 'following' | 'fenced' | 'diverged' | null;
}

export interface NodeHealth {
  readonly status: NodeStatus;
  /** Number of the row in the table below. Events that this row causes store the number in `rule`. */
  readonly rule: number;
  readonly reason: Sentence;
}

interface Row {
  readonly rule: number;
  readonly status: NodeStatus;
  readonly when: (facts: NodeHealthFacts) => boolean;
  readonly reason: (facts: NodeHealthFacts) => Sentence;
}

const isNew = ({ storedStatus }: NodeHealthFacts): boolean => storedStatus === 'joining' || storedStatus === 'syncing';
const age = ({ heartbeatAgeMs }: NodeHealthFacts) => ({ age_ms: heartbeatAgeMs ?? 0 });

/**
 * Returns true if the node calls itself `as` (fenced or diverged). If this process has not heard the node yet, uses the
 * status in the database.
 */
function stands({ standing, storedStatus }: NodeHealthFacts, as: 'fenced' | 'diverged'): boolean {
  return (standing ?? storedStatus) === as;
}

/**
 * Returns for how long the node has been silent. A new main knows only the heartbeats that the old main has stored. So it
 * counts only the time since it can hear heartbeats itself. Exceptions: the node does not answer a probe either, or it was
 * offline before.
 */
function silentMs({ heartbeatAgeMs, listeningMs, probeFailed, storedStatus }: NodeHealthFacts): number {
  const ageMs = heartbeatAgeMs ?? Infinity;
  return probeFailed || storedStatus === 'offline' ? ageMs : Math.min(ageMs, listeningMs ?? Infinity);
}

/** Returns true if this main still waits for its first heartbeat of the node, because the stored one is too old. */
function isAwaited(facts: NodeHealthFacts): boolean {
  return (facts.heartbeatAgeMs ?? Infinity) >= facts.lateAfterMs;
}

/**
 * The rows are tried in this order. The first row whose `when` returns true gives the status.
 *
 * - 1: the node was removed. Only a new join changes this.
 * - 2–3: the node said that it has diverged (has rows that main does not have) or is fenced (its writes are stopped). Since
 *   then it has not said that it follows main again.
 * - 4–6: the node is being cloned or has not sent its first heartbeat, so it is not late.
 * - 7–11: all other nodes.
 */
const ROWS: readonly Row[] = [
  {
    rule: 1,
    status: 'removed',
    when: ({ storedStatus }) => storedStatus === 'removed',
    reason: () => say('The node was removed from the cluster.'),
  },
  {
    rule: 2,
    status: 'diverged',
    when: (facts) => stands(facts, 'diverged'),
    reason: () => say('The node has diverged from main, and stays read-only until it rejoins.'),
  },
  {
    rule: 3,
    status: 'fenced',
    when: (facts) => stands(facts, 'fenced'),
    reason: () => say('The writes of the node are shut, and it does not follow main again yet.'),
  },
  {
    rule: 4,
    status: 'syncing',
    // pg_basebackup streams WAL too, so flowing WAL does not mean that the clone has ended.
    when: (facts) =>
      facts.cloning === true && (facts.heartbeatAgeMs === null || silentMs(facts) < facts.offlineAfterMs),
    reason: () => say("The node copies main's database."),
  },
  {
    rule: 5,
    status: 'joining',
    when: ({ storedStatus, walFlowing }) => storedStatus === 'joining' && !walFlowing,
    reason: () => say('The node has joined; the copy of the database has not begun.'),
  },
  {
    rule: 6,
    status: 'syncing',
    when: (facts) => isNew(facts) && facts.heartbeatAgeMs === null,
    reason: ({ walFlowing }) =>
      say(
        walFlowing
          ? 'WAL flows to the node; its first heartbeat is awaited.'
          : 'The first heartbeat of the node is awaited.',
      ),
  },
  {
    rule: 7,
    status: 'offline',
    when: (facts) => silentMs(facts) >= facts.offlineAfterMs,
    reason: (facts) =>
      facts.heartbeatAgeMs === null
        ? say('No heartbeat of the node is known.')
        : say('The last heartbeat came {age_ms} ago; after {limit_ms} a node is offline.', {
            ...age(facts),
            limit_ms: facts.offlineAfterMs,
          }),
  },
  {
    rule: 8,
    status: 'late',
    when: (facts) => silentMs(facts) >= facts.lateAfterMs,
    reason: (facts) =>
      say('The last heartbeat came {age_ms} ago; after {limit_ms} a node is late.', {
        ...age(facts),
        limit_ms: facts.lateAfterMs,
      }),
  },
  {
    rule: 9,
    status: 'unreachable',
    when: ({ probeFailed }) => probeFailed,
    reason: (facts) => say('The last probe of the node failed, though its heartbeat came {age_ms} ago.', age(facts)),
  },
  {
    rule: 10,
    status: 'online',
    when: ({ walFlowing }) => walFlowing,
    reason: (facts) =>
      isAwaited(facts)
        ? say('WAL flows to the node; its first heartbeat is awaited.')
        : say('The last heartbeat came {age_ms} ago and WAL flows.', age(facts)),
  },
  {
    rule: 11,
    status: 'syncing',
    when: () => true,
    reason: (facts) =>
      isAwaited(facts)
        ? say('The first heartbeat of the node is awaited.')
        : say('The last heartbeat came {age_ms} ago, but no WAL flows to the node.', age(facts)),
  },
];

/**
 * Evaluates the status of a secondary from main's point of view (docs/glossary.md#failure-detection). "Late" and "offline" depend on
 * the age of the last heartbeat. "Unreachable" means one failed probe. "Online" needs a recent heartbeat and flowing WAL.
 */
export function evaluateNodeHealth(facts: NodeHealthFacts): NodeHealth {
  for (const { rule, status, when, reason } of ROWS) {
    if (when(facts)) return { status, rule, reason: reason(facts) };
  }
  // Equivalent mutant (CallExpression 1): The last row of the table is always true.
  throw new RangeError('The last row of node health holds always.');
}
