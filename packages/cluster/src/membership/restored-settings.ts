/** The settings with which a restored server begins its cluster (docs/safety.md#restores). */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { settingNames, settingOf } from '@proxpanel/contracts/cluster/settings-table';

/**
 * @param saved the restored row of cluster_config, as any release has written it.
 * @param initial the values of a first set-up. They replace those that the backup lacks, or that only a newer release knows.
 */
export function restoredSettings(saved: Readonly<Record<string, unknown>>, initial: ClusterSettings): ClusterSettings {
  const entries = settingNames.map((name): [string, unknown] => {
    const read = settingOf(name).schema.safeParse(saved[name]);
    return [name, read.success ? read.data : initial[name]];
  });
  return Object.fromEntries(entries) as ClusterSettings;
}
