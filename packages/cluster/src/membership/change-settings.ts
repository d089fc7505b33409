/**
 * Changes the settings of the whole cluster. Members get them by replication, in the table cluster_config, and in heartbeat
 * replies (docs/settings.md#the-clusters-settings).
 */
import { contradictionIn, type ClusterSettings, type SettingsPatch } from '@proxpanel/contracts/settings';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/failover/say';
import { requireWritableMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import { makeEvent } from '../state/record-event.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withSettings } from '../state/member-list.ts';

/**
 * Changes only the settings that `patch` contains.
 *
 * @returns all settings.
 * @throws Fault INVALID_REQUEST if two settings contradict each other, for example if a server were offline before it is
 * late.
 */
export async function changeSettings(
  context: MembershipContext,
  patch: SettingsPatch,
  actor: string,
): Promise<ClusterSettings> {
  return context.lock.run(say('a change of settings'), async () => {
    const membership = requireWritableMain(context);
    // `undefined` means that the caller did not send this setting. So the setting stays as it is.
    const named = Object.fromEntries(Object.entries(patch).filter(([, value]) => value !== undefined));
    const settings: ClusterSettings = {
      ...membership.settings,
      ...named,
      tls: nextTls(membership.settings.tls, patch.tls),
    };
    const contradiction = contradictionIn(settings);
    if (contradiction !== null) {
      throw new Fault('INVALID_REQUEST', contradiction.sentence, { field: contradiction.field });
    }
    await context.rows.transaction(async (rows) => {
      await rows.patchConfig({ settings });
      const message = say('{actor} changed {changes}.', { actor, changes: changesInWords(patch) });
      await rows.appendEvents([makeEvent(context, { type: 'settings_changed', message, actor, details: named })]);
    });
    await changeMembership(context, (now) => withSettings(now, settings));
    return settings;
  });
}

/** Every member must follow first, so main begins with a step between `off` and `on` (`advance-tls.ts`). */
function nextTls(now: ClusterSettings['tls'], wanted: SettingsPatch['tls']): ClusterSettings['tls'] {
  if (wanted === 'on') return now === 'on' ? 'on' : 'starting';
  if (wanted === 'off') return now === 'off' ? 'off' : 'ending';
  return now;
}

type Words = { readonly [Name in keyof ClusterSettings]: (value: ClusterSettings[Name]) => Sentence };

const words: Words = {
  heartbeat_interval_ms: (ms) => say('the time between heartbeats to {value_ms}', { value_ms: ms }),
  probe_interval_ms: (ms) => say('the time between probes to {value_ms}', { value_ms: ms }),
  late_after_ms: (ms) => say('"late after" to {value_ms}', { value_ms: ms }),
  offline_after_ms: (ms) => say('"offline after" to {value_ms}', { value_ms: ms }),
  failover_after_ms: (ms) => say('"failover after" to {value_ms}', { value_ms: ms }),
  auto_failover: (isOn) => say(isOn ? 'automatic failover to on' : 'automatic failover to off'),
  db_down_after_ms: (ms) => say('"database down after" to {value_ms}', { value_ms: ms }),
  durability: (value) => say('durability to {value}', { value: say(value === 'sync' ? 'sync' : 'async') }),
  auto_rejoin: (value) =>
    value === 'off'
      ? say('the return of an old main to by hand')
      : value === 'on'
        ? say('the return of an old main to by itself')
        : say('the return of an old main to always by itself'),
  keep_old_data: (isOn) =>
    say(isOn ? 'what an old main keeps to all its old data' : 'what an old main keeps to its last WAL'),
  tls: (value) =>
    value === 'on' || value === 'starting'
      ? say('TLS between the servers to on')
      : say('TLS between the servers to off'),
  max_failover_lag_bytes: (limit) =>
    limit === 'no_limit'
      ? say('how much may be missing at a failover to no limit')
      : say('how much may be missing at a failover to {value_bytes}', { value_bytes: limit }),
  max_failover_lag_seconds: (limit) =>
    limit === 'no_limit'
      ? say('how long it may be missing to no limit')
      : say('how long it may be missing to {value_ms}', { value_ms: limit * 1_000 }),
  self_promote_after_ms: (ms) =>
    ms === null
      ? say('when a returned main takes writes again to never by itself')
      : say('when a returned main takes writes again to after {value_ms}', { value_ms: ms }),
};

/** Returns each change as a part of a sentence: "automatic failover to off". */
export function changesInWords(patch: SettingsPatch): Sentence[] {
  return (Object.keys(words) as (keyof ClusterSettings)[]).flatMap((name) => changeOf(patch, name));
}

function changeOf<Name extends keyof ClusterSettings>(patch: SettingsPatch, name: Name): Sentence[] {
  const value = patch[name] as ClusterSettings[Name] | undefined;
  return value === undefined ? [] : [words[name](value)];
}
