/**
 * Settings of the whole cluster (docs/settings.md#the-clusters-settings). An admin edits them, and PostgreSQL replicates
 * them in the table cluster_config. Fields with `_ms` are milliseconds.
 */
import { z } from 'zod';
import {
  limitlessBytes,
  settingNames,
  settingOf,
  settingsTable,
  type SettingName,
  type SettingSchemas,
} from './settings-table.ts';

function mapSettings(valueOf: (name: SettingName) => unknown): unknown {
  return Object.fromEntries(settingNames.map((name) => [name, valueOf(name)]));
}

function storedSchema(name: SettingName): z.ZodType {
  const { schema, isRequired, default: initial, fallback = initial } = settingOf(name);
  return isRequired === true ? schema : schema.default(fallback);
}

/** Not strict, so that a member ignores the settings of a newer release. */
export const clusterSettingsSchema = z.object(mapSettings(storedSchema) as SettingSchemas);
export type ClusterSettings = z.infer<typeof clusterSettingsSchema>;

export const defaultClusterSettings: Readonly<ClusterSettings> = Object.freeze(
  mapSettings((name) => settingOf(name).default) as ClusterSettings,
);

/**
 * Says which timer contradicts another one. The server refuses such settings, and the page says so while an admin types.
 *
 * @returns null if the timers fit together.
 */
export function contradictionIn(
  timers: Pick<ClusterSettings, 'heartbeat_interval_ms' | 'late_after_ms' | 'offline_after_ms'>,
): { field: 'late_after_ms' | 'offline_after_ms'; sentence: string } | null {
  if (timers.late_after_ms <= timers.heartbeat_interval_ms) {
    const sentence = '"Late after" must be longer than the time between two heartbeats, or every server is late.';
    return { field: 'late_after_ms', sentence };
  }
  if (timers.offline_after_ms <= timers.late_after_ms) {
    return { field: 'offline_after_ms', sentence: '"Offline after" must be longer than "late after".' };
  }
  return null;
}

/** Returns the settings in a form that members with an older version also accept. */
export function settingsForPeers(settings: ClusterSettings): ClusterSettings {
  const { max_failover_lag_bytes: limit } = settings;
  return { ...settings, max_failover_lag_bytes: limit === 'no_limit' ? limitlessBytes : limit };
}

export const settingsPatchSchema = z
  // No default values here: a setting that is missing in the patch must not change.
  .object(mapSettings((name) => settingOf(name).schema) as SettingSchemas)
  .extend({ tls: settingsTable.tls.schema.extract(['off', 'on']) })
  .partial()
  .strict()
  .refine((patch) => Object.keys(patch).length > 0, 'Name at least one setting to change.');
export type SettingsPatch = z.infer<typeof settingsPatchSchema>;

export const settingsReplySchema = z.object({ settings: clusterSettingsSchema });
