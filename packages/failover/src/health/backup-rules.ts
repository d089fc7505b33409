/** A cluster replaces no backup: a mistake is on all servers at once (docs/backup.md). */
import { headlineAndRest, inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { ownRemedy } from './briefs.ts';
import { check } from './check.ts';
import type { VerdictFacts } from './facts.ts';
import { consequenceOf, type VerdictRow } from './rule.ts';

/** A day, and time for a slow run. One missed night is reported in the morning. */
const MAX_AGE_MS = 30 * 3_600_000;

export function sayLastBackup(facts: VerdictFacts): Sentence | null {
  const { backup } = facts;
  if (backup === undefined) return null;
  if (backup === null) return say('No backup is known.');
  if (backup.isLast === true) return say('Backups are off; the last one is {ago_ms} old.', { ago_ms: backup.agoMs });
  return inTurn(say('The last backup was made {ago_ms} ago.', { ago_ms: backup.agoMs }), sayLastRestore(facts));
}

export function sayLastRestore({ nightlyBackup }: VerdictFacts): Sentence | null {
  const agoMs = nightlyBackup?.verifiedAgoMs ?? null;
  return agoMs === null ? null : say('A test restore last succeeded {ago_ms} ago.', { ago_ms: agoMs });
}

export const ROWS_OF_BACKUPS: readonly VerdictRow[] = [
  check({
    code: 'backup_failed',
    incident: 'backup',
    notice: null,
    when: (_components, facts) => {
      const { nightlyBackup: mains, failedSecondaryBackups = [] } = facts;
      const failures = [...(mains?.state === 'failed' ? [{ ...mains, nodeId: null }] : []), ...failedSecondaryBackups];
      return failures.map(({ nodeId, server, reason }) => ({
        nodeId,
        message: say('The backup on "{server}" failed: {reason}', { server, reason }),
        remedy: inTurn(say('Fix the cause, and back up again.'), nodeId === null ? sayLastRestore(facts) : null),
      }));
    },
    brief: (_names, condition) => {
      const [action, lastRestore] = headlineAndRest(consequenceOf(condition));
      return { effect: say('There is no new backup.'), action, text: inTurn(condition, lastRestore) };
    },
  }),
  check({
    code: 'backup_overdue',
    incident: 'backup',
    notice: null,
    when: (_components, facts) =>
      facts.nightlyBackup?.state === 'verified' &&
      (facts.nightlyBackup.verifiedAgoMs ?? 0) > MAX_AGE_MS && {
        nodeId: null,
        message: say('The nightly backup is overdue.'),
        remedy: inTurn(say('Check that it is turned on for every server.'), sayLastRestore(facts)),
      },
    brief: ownRemedy,
  }),
];
