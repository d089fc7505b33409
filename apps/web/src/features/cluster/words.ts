/**
 * Words that several parts of the Cluster tab use. The contracts have some of them, too, in English for the command line.
 * They stand here again so that the page can translate them. A test compares the two.
 */
import { plural, t } from '@lingui/core/macro';
import type { ChecklistLine } from '@proxpanel/contracts/cluster/checklist';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { Role } from '@proxpanel/contracts/roles';
import type { Indicator } from '@proxpanel/contracts/health/status';
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { isOnlyLost, type VerdictLevel } from '@proxpanel/contracts/health/verdict-levels';
import { locale } from '../../stores/language.ts';
import { bytesText, countText } from '../../ui/format.ts';

type CloneProgress = Pick<NonNullable<StatusNode['clone']>, 'streamed_bytes' | 'total_bytes'>;

/** Returns the level of the verdict in words (`verdictLevelWords`). */
export function levelText(level: VerdictLevel): string {
  const words: Record<VerdictLevel, string> = {
    protected: t`Protected`,
    by_hand: t`By hand`,
    at_risk: t`At risk`,
    act_now: t`Act now`,
    unprotected: t`Not protected`,
    changing: t`Changing`,
    no_news: t`No news`,
  };
  return words[level];
}

/** Returns the level of this finding in words. Does not say "Act now" if another server takes over by itself. */
export function findingLevelText(finding: Pick<Finding, 'code' | 'level'>): string {
  return isOnlyLost(finding) ? t`Main lost` : levelText(finding.level);
}

/** Returns what a good check means (`goodIndicatorWords`). */
export function goodCheckText(name: Indicator['name']): string {
  const words: Record<Indicator['name'], string> = {
    main_heartbeat: t`Main is heard`,
    secondary_heartbeat: t`The secondary is heard`,
    replication_lag: t`Replication lag is low`,
    slot_active: t`Replication slot in use`,
    in_recovery: t`Database in recovery`,
    versions_equal: t`Both run the same version`,
  };
  return words[name];
}

/** Joins short texts: "2 late, 1 missed". */
export function listText(texts: readonly string[]): string {
  return new Intl.ListFormat(locale(), { type: 'unit', style: 'short' }).format(texts);
}

export function roleText(role: Role): string {
  const words: Record<Role, string> = { standalone: t`standalone`, main: t`main`, secondary: t`secondary` };
  return words[role];
}

export function statusText(status: StatusNode['status']): string {
  const words: Record<StatusNode['status'], string> = {
    joining: t`joining`,
    syncing: t`syncing`,
    online: t`online`,
    late: t`late`,
    offline: t`offline`,
    unreachable: t`unreachable`,
    fenced: t`fenced`,
    diverged: t`diverged`,
    removed: t`removed`,
  };
  return words[status];
}

/** Says how much of main's database has arrived: "1.2 GB of 2.9 GB". */
export function copiedText({ streamed_bytes: copied, total_bytes: total }: CloneProgress): string {
  const size = bytesText(copied);
  return total === null ? size : t`${size} of ${{ total: bytesText(total) }}`;
}

/** Formats a speed: "1.4 MB/s". */
export function rateText(bytesPerSecond: number): string {
  return t`${{ size: bytesText(bytesPerSecond) }}/s`;
}

/** Names a server whose display name is not known, inside a sentence. */
export function serverText(nodeId: number): string {
  return t`server ${{ number: nodeId }}`;
}

/** "1 subscriber", "2,400 subscribers", "unknown subscribers". */
export function subscribersText(number: number | null): string {
  const count = countText(number);
  return plural(number ?? 0, { one: `${count} subscriber`, other: `${count} subscribers` });
}

/** Names who did something. The servers themselves have fixed names for what no person did. */
export function actorText(actor: string): string {
  if (actor === 'automatic failover') return t`automatic failover`;
  // A member's name is stored in quotes.
  return actor === 'system' ? t`system` : actor.replace(/^"(.*)"$/, '$1');
}

/** Returns the task of a checklist's line (`titleOfLine`). */
export function lineText({ kind, name }: Pick<ChecklistLine, 'kind' | 'name'>): string {
  switch (kind) {
    case 'writes':
      return t`Accept writes`;
    case 'redis':
      return t`Promote Redis`;
    case 'dns':
      return name === null ? t`Update DNS` : t`Update DNS for ${name}`;
    case 'certificate':
      return t`Check the certificate`;
    case 'router':
      return name === null ? t`Check the routers` : t`Check router ${name}`;
    case 'uploads':
      return t`Check the images`;
    case 'old_main':
      return name === null ? t`Rejoin the old main` : t`Rejoin ${name}`;
    case 'kept_rows':
      return name === null ? t`Review the rows that only the old main had` : t`Review the rows that only ${name} had`;
    case 'backup':
      return t`Resume backups`;
    case 'tell':
      return t`Notify your team`;
    default:
      return name ?? kind;
  }
}
