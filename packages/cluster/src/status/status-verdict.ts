/**
 * Evaluates the state of the cluster as this server sees it, and remembers since when this state has lasted (docs/verdict.md).
 */
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterStatus, Notice } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { answerQuestions } from '@proxpanel/failover/health/answer-questions';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import { evaluateConditions } from '@proxpanel/failover/health/conditions';
import { verdictOf } from '@proxpanel/failover/health/verdict';
import type { VerdictFacts } from '@proxpanel/failover/health/facts';
import { consequenceOf } from '@proxpanel/failover/health/rule';
import { inTurn } from '@proxpanel/contracts/messages/say';
import { changeMembership } from '../state/change-membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { readNightlyBackup, readSecondaryBackups } from '../state/record-backup.ts';
import { withVerdict } from '../state/saved-facts.ts';
import type { StatusContext } from './context.ts';
import { readComponentFacts, readEvidence, type Evidence } from './component-facts.ts';
import { restartCommand } from './pending-restart.ts';
import { GRACE_MS, identityOf, showVerdict } from './shown-verdict.ts';
import { readVerdictFacts } from './verdict-facts.ts';

/**
 * When a headline has lasted this long, the panel writes it to node.json. So its duration survives a restart of the panel.
 */
const LASTING_MS = 60_000;

type Health = Evidence & Pick<ClusterStatus, 'verdict' | 'answers' | 'notices'> & { conditions: Condition[] };

/** Evaluates the conditions, and returns them with their evidence and their views. Asks no server. */
export function readHealth(context: StatusContext): Health {
  const evidence = readEvidence(context);
  const facts = readFacts(context, evidence);
  const conditions = evaluate(context, facts);
  const own = verdictOf(conditions);
  return {
    ...evidence,
    conditions,
    verdict: showVerdict(context, own, conditions),
    answers: answerQuestions(facts, own),
    notices: conditions.flatMap(noticeOf),
  };
}

export function readVerdict(context: StatusContext): Verdict {
  const conditions = evaluate(context, readFacts(context, readEvidence(context)));
  return showVerdict(context, verdictOf(conditions), conditions);
}

/** Reads the facts that no other loop keeps in memory. */
export async function refreshHealthFacts({ memory, database, rows, replication }: StatusContext): Promise<void> {
  const { state } = database.view();
  const isReadable = state === 'writable' || state === 'recovery';
  [memory.nodeRows, memory.pendingRestart, memory.nightlyBackup, memory.secondaryBackups] = await Promise.all([
    isReadable ? rows.listNodes().catch(onFault([])) : [],
    state === 'writable' ? replication.pendingRestart().catch(onFault([])) : [],
    // A restart of PostgreSQL must not end the warning about a failed backup.
    isReadable ? readNightlyBackup({ rows }).catch(onFault(memory.nightlyBackup)) : memory.nightlyBackup,
    isReadable ? readSecondaryBackups({ rows }).catch(onFault(memory.secondaryBackups)) : memory.secondaryBackups,
  ]);
}

function onFault<Value>(fallback: Value): (error: unknown) => Value {
  return (error) => {
    if (!(error instanceof Fault)) throw error;
    return fallback;
  };
}

function readFacts(context: StatusContext, evidence: Evidence): VerdictFacts {
  const command = restartCommand(context);
  const facts = readVerdictFacts(context, command === null ? null : { command });
  return { ...facts, components: readComponentFacts(context, evidence) };
}

/** A suppressed condition stays a notice for programs that look for its code, with the severity of its cause. */
function noticeOf(condition: Condition, _index: number, all: readonly Condition[]): Notice[] {
  const { notice: code, command, node_id: nodeId, suppressed_by: cause } = condition;
  if (code === null) return [];
  const source = cause === null ? condition : all.find((other) => other.code === cause && other.suppressed_by === null);
  const severity = source?.severity ?? 'info';
  return [{ code, severity, ...inTurn(condition, consequenceOf(condition)), command, node_id: nodeId ?? undefined }];
}

function evaluate(context: StatusContext, facts: VerdictFacts): Condition[] {
  const nowMs = context.clock.nowMs();
  const { seen } = context.memory.verdict;
  const lastTerm = context.nodeFile.get().membership?.term;
  const firstMs = (code: string, nodeId: number | null, subject: string | null): number =>
    seen.get(identityOf(code, nodeId, subject))?.firstMs ?? keptMs(context, code) ?? nowMs;
  const conditions = evaluateConditions(facts, (...identity) => new Date(firstMs(...identity)).toISOString());
  for (const { code, node_id: nodeId, subject, suppressed_by: cause } of conditions) {
    // The time under a suppression does not count: a delayed warning must not fire the moment that a clone ends.
    if (cause === null)
      seen.set(identityOf(code, nodeId, subject), { firstMs: firstMs(code, nodeId, subject), lastMs: nowMs, lastTerm });
  }
  for (const [key, { lastMs }] of seen) if (nowMs - lastMs > GRACE_MS) seen.delete(key);
  context.memory.conditions = conditions;
  return conditions;
}

/** Returns since when `code` has been the headline, as node.json remembers it from before the last restart of the panel. */
function keptMs({ nodeFile, clock }: StatusContext, code: string): number | null {
  const kept = nodeFile.get().membership?.verdict;
  // After a restart of the machine, nobody knows whether the finding was still true while the machine was off.
  return kept?.code === code && kept.boot_id === clock.bootId() ? Date.parse(kept.since) : null;
}

/** Pause after a failed write. Otherwise a full disk would cause an attempt and a log line every second. */
const AGAIN_AFTER_MS = 10_000;

/** Evaluates the state at fixed intervals, even if no page is open. So the panel knows since when the state has lasted. */
export async function saveVerdict(context: StatusContext): Promise<void> {
  const { code, since } = readVerdict(context);
  const kept = context.nodeFile.get().membership?.verdict;
  const boot = context.clock.bootId();
  if (since === null || context.clock.nowMs() - Date.parse(since) < LASTING_MS) return;
  if (kept?.code === code && kept.boot_id === boot && Date.parse(since) - Date.parse(kept.since) < GRACE_MS) return;
  const { verdict: memory } = context.memory;
  if (memory.notSavedMs !== null && bootMs(context) - memory.notSavedMs < AGAIN_AFTER_MS) return;
  // Set the time first, and remove it after the write: a write that fails throws.
  memory.notSavedMs = bootMs(context);
  await changeMembership(context, (now) => withVerdict(now, { code, since, boot_id: boot }));
  memory.notSavedMs = null;
}
