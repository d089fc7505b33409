/** Explains the effect of each number in the cluster's settings. The sentence changes while an admin types. */
import { plural, t } from '@lingui/core/macro';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { settingOf } from '@proxpanel/contracts/cluster/settings-table';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { membersOf } from '../../../api/members.ts';
import { spanText } from '../../../ui/format.ts';
import { saidText } from '../said.tsx';
import { inUnit, type NumberName } from './number-settings.ts';

/** Facts about the cluster that the sentences use. */
export interface Places {
  main: string;
  /** The name of the secondary, or "a secondary" if there are several or none. */
  other: string;
  /** How long main's lease lasts. null: there is no arbiter. */
  leaseMs: number | null;
}

export function placesOf(status: ClusterStatus): Places {
  const members = membersOf(status);
  const [secondary, ...more] = members.filter((node) => !node.is_main);
  return {
    main: members.find((node) => node.is_main)?.display_name ?? t`main`,
    other: secondary === undefined || more.length > 0 ? t`a secondary` : secondary.display_name,
    leaseMs: status.arbiter?.lease_ttl_ms ?? null,
  };
}

/** Returns, for example, "4 missed probes". If `spanMs` is shorter than one interval, the number is 0. */
function missedProbes(spanMs: number, everyMs: number): string {
  return plural(Math.floor(spanMs / everyMs), { one: '# missed probe', other: '# missed probes' });
}

function missedHeartbeats(spanMs: number, everyMs: number): string {
  return plural(Math.floor(spanMs / everyMs), { one: '# missed heartbeat', other: '# missed heartbeats' });
}

function upper(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function lostAfter(settings: ClusterSettings, { main, other, leaseMs }: Places): string {
  const { failover_after_ms: afterMs, probe_interval_ms: probeMs } = settings;
  if (leaseMs !== null)
    return t`Not used now: with an arbiter, the end of main’s lease decides, after ${{ lease: spanText(leaseMs) }}.`;
  if (!settings.auto_failover) return t`Not used now: automatic failover is off.`;
  const after = spanText(afterMs);
  if (afterMs < probeMs) {
    return t`${main} counts as lost after ${after}, which is less than one probe: a short cut of the link is enough, and ${other} takes over.`;
  }
  const missed = missedProbes(afterMs, probeMs);
  return t`${main} counts as lost after ${after}: ${missed}. Then ${other} takes over. Shorter: false alarms on a slow link; longer: a longer outage.`;
}

function writesAgain(settings: ClusterSettings, places: Places): string {
  const { main } = places;
  const { self_promote_after_ms: afterMs } = settings;
  if (afterMs === null)
    return t`After a restart, ${main} waits until another server, or you, confirm that it is still main.`;
  const effect = t`After a restart, ${main} takes writes again after ${{ after: spanText(afterMs) }}, even if no other server answers.`;
  if (!isUnused('self_promote_after_ms', settings, places)) return effect;
  return `${effect} ${t`Not used now: it counts only without an arbiter, and while automatic failover is off.`}`;
}

/** The effects that depend on other settings. The rest are the `help` of the settings table. */
const words: Partial<Record<NumberName, (settings: ClusterSettings, places: Places) => string>> = {
  failover_after_ms: lostAfter,
  self_promote_after_ms: writesAgain,
  late_after_ms: ({ late_after_ms: afterMs, heartbeat_interval_ms: everyMs }, { other }) =>
    t`${{ other: upper(other) }} is shown as late after ${{ after: spanText(afterMs) }}: ${{ missed: missedHeartbeats(afterMs, everyMs) }}.`,
  offline_after_ms: ({ offline_after_ms: afterMs, heartbeat_interval_ms: everyMs }, { other }) =>
    t`${{ other: upper(other) }} is shown as offline after ${{ after: spanText(afterMs) }}: ${{ missed: missedHeartbeats(afterMs, everyMs) }}. If main was heard within this time, a promotion asks for a typed name.`,
};

/** Says whether the arbiter or the failover mode keeps this number from having an effect. */
export function isUnused(name: NumberName, settings: ClusterSettings, { leaseMs }: Places): boolean {
  if (name === 'failover_after_ms') return leaseMs !== null || !settings.auto_failover;
  return name === 'self_promote_after_ms' && settings[name] !== null && (leaseMs !== null || settings.auto_failover);
}

export function consequenceOf(name: NumberName, settings: ClusterSettings, places: Places): string {
  const help = settingOf(name).help?.(settings[name], {
    ...places,
    otherCapitalized: upper(places.other),
    duration: spanText,
    mebibytes: (bytes) => inUnit(bytes, 1_048_576),
  });
  return help === undefined ? (words[name]?.(settings, places) ?? '') : saidText(help);
}
