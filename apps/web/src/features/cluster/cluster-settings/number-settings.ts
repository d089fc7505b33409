/** The settings of the cluster that an admin types as a number (docs/settings.md#the-clusters-settings). */
import type { MessageDescriptor } from '@lingui/core';
import { msg, t } from '@lingui/core/macro';
import {
  contradictionIn,
  defaultClusterSettings,
  settingsPatchSchema,
  type ClusterSettings,
  type SettingsPatch,
} from '@proxpanel/contracts/cluster/settings';
import {
  settingNames,
  settingOf,
  type NumberField,
  type SettingName,
} from '@proxpanel/contracts/cluster/settings-table';
import type { Sentence } from '@proxpanel/contracts/primitives';
import { parseDecimal } from '@proxpanel/contracts/values/amount';
import { saidText } from '../said.tsx';

export type NumberName = { [Name in SettingName]: number extends ClusterSettings[Name] ? Name : never }[SettingName];

export interface NumberSetting {
  name: NumberName;
  label: Sentence;
  unit?: MessageDescriptor;
  /** How many units of the API are one unit of the page: 1000 (ms) for 1 s. */
  scale: number;
  /** The checkbox beside the number. If it is ticked, the setting has this `value` instead of a number. */
  without?: { label: MessageDescriptor; value: null | 'no_limit' };
}

interface NumberGroup {
  title: MessageDescriptor;
  settings: readonly NumberSetting[];
}

const units = {
  ms: { unit: msg`s`, scale: 1_000 },
  seconds: { unit: msg`s`, scale: 1 },
  bytes: { unit: msg`MiB`, scale: 1_048_576 },
} as const;

const groupTitles: Record<NumberField['group'], MessageDescriptor> = {
  failover: msg`Failover`,
  limits: msg`Limits for automatic failover`,
  health: msg`Health checks`,
};

function numberSetting(name: NumberName, { label, unit, without }: NumberField): NumberSetting {
  const setting = { name, label, ...(unit === undefined ? { scale: 1 } : units[unit]) };
  if (without === undefined) return setting;
  return { ...setting, without: { label: without === null ? msg`Never` : msg`No limit`, value: without } };
}

export const numberGroups: readonly NumberGroup[] = Object.entries(groupTitles).map(([group, title]) => ({
  title,
  settings: settingNames
    .flatMap((name) => {
      const { field } = settingOf(name);
      return field?.group === group ? [{ name, field }] : [];
    })
    .toSorted((one, other) => (one.field.order ?? 0) - (other.field.order ?? 0))
    .map(({ name, field }) => numberSetting(name as NumberName, field)),
}));

export const numberSettings = numberGroups.flatMap(({ settings }) => settings);

/**
 * What an admin has typed. null: the checkbox beside the number is ticked. The admin has not changed a setting that is
 * missing here.
 */
export type Typed = Partial<Record<NumberName, string | null>>;
export type TypingErrors = Partial<Record<NumberName, string>>;

/** Returns a setting as the text of its field. null: the checkbox beside the number is ticked. */
export function typedValue({ name, scale }: NumberSetting, settings: ClusterSettings): string | null {
  const value = settings[name];
  return typeof value === 'number' ? inUnit(value, scale) : null;
}

/** At most three decimals: the smallest lag limit, one byte, would be 9.5367431640625e-7 MiB. */
export function inUnit(value: number, scale: number): string {
  return String(Number((value / scale).toFixed(3)));
}

export function defaultValue(setting: NumberSetting): string | null {
  return typedValue(setting, defaultClusterSettings);
}

/** Returns `typed` with one more value. A value that is already saved is no change, so it is left out. */
export function withValue(typed: Typed, setting: NumberSetting, value: string | null, saved: ClusterSettings): Typed {
  const { [setting.name]: _before, ...others } = typed;
  return value === typedValue(setting, saved) ? others : { ...others, [setting.name]: value };
}

function wireValue({ scale, without }: NumberSetting, typed: string | null): number | string | null {
  if (typed === null) return without?.value ?? null;
  return Math.round(parseDecimal(typed) * scale);
}

export interface Checked {
  /** The settings as they would be after saving. A field with an error keeps its saved value. */
  settings: ClusterSettings;
  /** Only the settings that this admin has changed. So saving does not undo changes of another admin. */
  patch: SettingsPatch;
  errors: TypingErrors;
}

/** Checks the typed values with the server's own rules. So the page can show errors before it sends anything. */
export function checkTyped(saved: ClusterSettings, typed: Typed): Checked {
  const errors: TypingErrors = {};
  let patch: SettingsPatch = {};
  for (const setting of numberSettings) {
    const { name } = setting;
    const text = typed[name];
    if (text === undefined || text === typedValue(setting, saved)) continue;
    const value = wireValue(setting, text);
    const parsed = settingsPatchSchema.safeParse({ [name]: value });
    if (parsed.success) patch = { ...patch, ...parsed.data };
    else
      errors[name] = Number.isNaN(value)
        ? t`Type a number such as 1024 or 1.5.`
        : refusalText(parsed.error.issues[0]?.message);
  }
  const settings = { ...saved, ...patch } as ClusterSettings;
  const contradiction = contradictionIn(settings);
  if (contradiction !== null) errors[contradiction.field] ??= contradictionText(contradiction.field);
  return { settings, patch, errors };
}

/** Returns a sentence of the settings' schema in the reader's language. */
function refusalText(sentence = ''): string {
  return sentence === '' ? t`Not possible.` : saidText({ sentence, said: [{ text: sentence, values: {} }] });
}

function contradictionText(field: 'late_after_ms' | 'offline_after_ms'): string {
  return field === 'late_after_ms'
    ? t`"Late after" must be longer than the time between two heartbeats, or every server is late.`
    : t`"Offline after" must be longer than "late after".`;
}
