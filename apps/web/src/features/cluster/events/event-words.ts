/** Words for what an event's details contain. The sentence itself comes from the server. */
import { t } from '@lingui/core/macro';
import type { ClusterEvent, EventGroup } from '@proxpanel/contracts/cluster/events';
import type { EventType, Severity } from '@proxpanel/contracts/roles';
import { withPageTimes } from '../../../api/said.ts';
import { bytesText, countText, measuredText, wordText } from '../../../ui/format.ts';
import { listText } from '../words.ts';

export function groupText(group: EventGroup): string {
  const words: Record<EventGroup, string> = {
    change_of_main: t`Role change`,
    members: t`Members`,
    trouble: t`Health`,
    settings: t`Settings`,
  };
  return words[group];
}

export function severityText(severity: Severity): string {
  const words: Record<Severity, string> = { info: t`Info`, warning: t`Warning`, critical: t`Critical` };
  return words[severity];
}

/** Returns what kind of event this is, in two or three words. */
export function typeText(type: EventType): string {
  const words: Record<EventType, string> = {
    main_configured: t`Main configured`,
    node_joined: t`Node joined`,
    node_left: t`Node left`,
    node_removed: t`Node removed`,
    hook_ran: t`Hook ran`,
    damage_found: t`Damage found`,
    damage_dismissed: t`Damage dismissed`,
    clone_requested: t`Clone requested`,
    node_renamed: t`Node renamed`,
    node_offline: t`Node offline`,
    node_online: t`Node online`,
    promote_requested: t`Promote requested`,
    switchover_started: t`Switchover started`,
    switchover_completed: t`Switchover completed`,
    failover_started: t`Failover started`,
    failover_completed: t`Failover completed`,
    failover_blocked: t`Failover blocked`,
    main_fenced: t`Main fenced`,
    main_demoted: t`Main demoted`,
    split_brain_detected: t`Split brain detected`,
    rejoin_completed: t`Rejoin completed`,
    settings_changed: t`Settings changed`,
    secret_rotated: t`Secret rotated`,
    cluster_disbanded: t`Cluster disbanded`,
    redis_alert: t`Redis alert`,
    main_resumed: t`Main resumed`,
    switchover_failed: t`Switchover failed`,
    node_diverged: t`Node diverged`,
    durability_degraded: t`Durability degraded`,
    durability_restored: t`Durability restored`,
    sales_stopped: t`Sales stopped`,
    sales_resumed: t`Sales resumed`,
    main_went_on_alone: t`Main went on alone`,
    main_no_longer_alone: t`Main no longer alone`,
    hold_set: t`Pause started`,
    hold_ended: t`Pause ended`,
    failover_acknowledged: t`Resumed after a failover`,
    checklist_changed: t`Checklist changed`,
    arbiter_lost: t`Arbiter lost`,
    arbiter_back: t`Arbiter back`,
    rehearsed: t`Rehearsed`,
    backup_done: t`Backup done`,
    nightly_backup: t`Nightly backup`,
    secondary_backup: t`Secondary backup`,
  };
  // A server with a newer version may have written a type that is not known here.
  return new Map<string, string>(Object.entries(words)).get(type) ?? wordText(type);
}

/**
 * The rules that write events, as sentences (packages/failover/README.md#the-transitions). A rule that is missing here is
 * shown with its number alone.
 */
const ruleSentences = (): Readonly<Record<number, string>> => ({
  22: t`The arbiter says that main’s lease is gone: main stops its writes.`,
  23: t`Main’s lease was not renewed in time: main stops its writes.`,
  45: t`Commits wait for a standby that does not answer: they go on without it.`,
  46: t`Which standbys a commit waits for is brought in line with the settings.`,
  58: t`The lease ended before the promotion did: the server stops its writes.`,
  59: t`A secondary’s database took writes, and nobody had promoted it: its writes are stopped.`,
  61: t`Main is lost and nothing speaks against it: the secondary takes over.`,
  62: t`Main is lost, but something keeps the secondary from taking over: it says so.`,
});

export function ruleText(rule: number): string {
  const sentence = ruleSentences()[rule];
  return sentence === undefined ? String(rule) : `${String(rule)}: ${sentence}`;
}

/**
 * Details that the page does not show. `operation_id` is already in the link to the change. The other two are names that
 * only the program uses.
 */
const hidden: ReadonlySet<string> = new Set(['operation_id', 'step', 'way']);

const labels = (): Readonly<Record<string, string>> => ({
  without_writes_ms: t`Nobody could write for`,
  bytes_past_fork: t`WAL after the fork`,
  rows_since_fork: t`Rows that only it has`,
  fork_lsn: t`WAL position`,
  not_promised: t`Servers that did not promise`,
  fingerprint: t`Fingerprint of the secret`,
  reason: t`Reason`,
  reasons: t`Reasons`,
  until: t`Until`,
  term: t`Term`,
  timeline: t`Timeline`,
});

export interface Detail {
  readonly name: string;
  readonly value: string;
}

/** Returns the event's details for a table. Leaves out what is not known. */
export function detailsOf({ details }: ClusterEvent): Detail[] {
  const names = labels();
  return Object.entries(details).flatMap(([key, value]) => {
    const text = hidden.has(key) ? '' : valueText(key, value);
    return text === '' ? [] : [{ name: names[key] ?? wordText(key.replace(/_(ms|bytes)$/, '')), value: text }];
  });
}

function valueText(key: string, value: unknown): string {
  if (value === null || value === undefined) return '';
  if (typeof value === 'boolean') return value ? t`yes` : t`no`;
  if (typeof value === 'number') {
    if (key.endsWith('_ms')) return measuredText(value);
    if (/(^|_)(rows|count)(_|$)/.test(key)) return countText(value);
    return /(^|_)bytes(_|$)/.test(key) ? bytesText(value) : String(value);
  }
  if (typeof value === 'string') return withPageTimes(value);
  // The codes of reasons are words with underscores.
  if (key === 'reasons' && Array.isArray(value)) return listText(value.map((code) => wordText(String(code))));
  if (Array.isArray(value)) return listText(value.map((part) => valueText('', part)));
  return listText(Object.entries(value).map(([name, part]) => `${wordText(name)}: ${valueText(name, part)}`));
}
