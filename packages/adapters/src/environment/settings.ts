/**
 * First values of a new cluster's settings. Each setting has a variable with its name in capital letters, for example
 * AUTO_FAILOVER for `auto_failover` (docs/settings.md#the-clusters-settings, docs/settings.md#environment).
 */
import {
  clusterSettingsSchema,
  defaultClusterSettings,
  type ClusterSettings,
} from '@proxpanel/contracts/cluster/settings';
import { splitAddresses } from '@proxpanel/contracts/cluster/isolation';
import { settingNames, settingOf } from '@proxpanel/contracts/cluster/settings-table';
import { boolean, EnvironmentFault, integer, read } from './shapes.ts';
import { z } from 'zod';
import { parseSwitch } from '@proxpanel/contracts/values/switch';
import { normalizeTyped } from '@proxpanel/contracts/values/text';

/**
 * Returns the default settings. Values from the environment replace the defaults. The schema that checks an admin's values
 * checks these values too.
 */
export function readInitialSettings(env: NodeJS.ProcessEnv): ClusterSettings {
  const settings: Record<string, unknown> = { ...defaultClusterSettings };
  for (const setting of settingNames) {
    const { schema } = settingOf(setting);
    const variable = setting.toUpperCase();
    const value = readSetting(env, variable, schema);
    if (value === undefined) continue;
    const result = schema.safeParse(value);
    if (!result.success) {
      const message = result.error.issues[0]?.message.replace(/\.$/, '') ?? 'not valid';
      throw new EnvironmentFault(variable, `is not accepted: ${message.charAt(0).toLowerCase()}${message.slice(1)}`);
    }
    settings[setting] = result.data;
  }
  return clusterSettingsSchema.parse(settings);
}

/** Returns the variable TLS; null if it is not set. */
export function readWantedTls(env: NodeJS.ProcessEnv): 'on' | 'off' | null {
  const value = readSetting(env, 'TLS', settingOf('tls').schema);
  if (value === undefined) return null;
  return value === 'on' || value === 'starting' ? 'on' : 'off';
}

/**
 * Returns undefined when the variable is absent. The text `none` means "no limit" or "no wait", where the setting allows it.
 */
function readSetting(env: NodeJS.ProcessEnv, variable: string, schema: z.ZodType): unknown {
  const text = read(env, variable, z.string());
  if (text === null) return undefined;
  if (/^(none|no_limit)$/i.test(text) && schema.safeParse('no_limit').success) return 'no_limit';
  if (text.toLowerCase() === 'none' && schema.safeParse(null).success) return null;
  if (schema.safeParse(true).success) return read(env, variable, boolean);
  if (schema instanceof z.ZodArray) return splitAddresses(text);
  if (schema instanceof z.ZodEnum) return choiceOf(text, schema.options);
  return schema instanceof z.ZodString ? text : read(env, variable, integer);
}

/** A choice such as `off` also takes the other words of a switch. */
function choiceOf(text: string, options: readonly unknown[]): unknown {
  const isOn = parseSwitch(text);
  if (isOn === null) return normalizeTyped(text).toLowerCase();
  return options.find((option) => parseSwitch(String(option)) === isOn) ?? text;
}
