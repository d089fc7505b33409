import { i18n } from '@lingui/core';
import { t } from '@lingui/core/macro';
import { useId, useState } from 'react';
import { inputClass } from '../../../ui/field.tsx';
import { HelpButton } from '../../../ui/help-button.tsx';
import { saidText } from '../said.tsx';
import { defaultValue, type NumberSetting } from './number-settings.ts';

interface NumberRowProps {
  setting: NumberSetting;
  /** The text of the field. null: the checkbox beside the field is ticked. */
  value: string | null;
  consequence: string;
  /** The value differs from the saved one. Its consequence is then shown unasked. */
  isEdited: boolean;
  /** Other settings keep this one from having an effect. */
  isUnused: boolean;
  disabled: boolean;
  error: string | undefined;
  onChange: (value: string | null) => void;
}

/** One number of the settings: its name, the field with its unit, and the effect of the number. */
export function NumberRow(props: NumberRowProps) {
  const { setting, value, consequence, isEdited, isUnused, disabled, error, onChange } = props;
  const [isOpen, setOpen] = useState(false);
  const id = useId();
  const label = saidText(setting.label);
  const unit = setting.unit === undefined ? '' : i18n._(setting.unit);
  const usual = defaultValue(setting);
  return (
    <div className="grid items-center gap-x-6 gap-y-1.5 py-2 md:grid-cols-[14rem_minmax(0,1fr)]">
      <div className="flex items-center">
        <label id={`${id}-label`} htmlFor={id} className="font-medium">
          {label}
        </label>
        <HelpButton labelId={`${id}-label`} helpId={`${id}-more`} isOpen={isOpen} onChange={setOpen} />
      </div>
      <fieldset disabled={disabled} className="flex min-w-0 flex-wrap items-center gap-x-4 gap-y-1.5">
        <span className="flex items-center gap-2">
          <input
            id={id}
            type="text"
            inputMode="decimal"
            autoComplete="off"
            value={value ?? ''}
            disabled={value === null}
            aria-invalid={error === undefined ? undefined : true}
            aria-describedby={`${id}-unit ${id}-more`}
            onChange={(event) => {
              onChange(event.currentTarget.value);
            }}
            className={`${inputClass} max-w-24 text-end`}
          />
          <span id={`${id}-unit`} className="min-w-7 text-muted">
            {unit}
          </span>
        </span>
        <NoValue setting={setting} value={value} onChange={onChange} />
        {value === usual || usual === null ? null : (
          <span className="text-sm text-muted">{t`Default: ${usual} ${unit}`}</span>
        )}
        {isUnused ? <span className="text-sm text-muted">{t`Not in effect`}</span> : null}
      </fieldset>
      <p
        id={`${id}-more`}
        hidden={!isOpen && !isEdited && error === undefined}
        className={`col-span-full max-w-prose text-pretty ${error === undefined ? 'text-muted' : 'text-bad'}`}
      >
        {error ?? consequence}
      </p>
    </div>
  );
}

/** The checkbox "No limit" or "Never", if the setting has one. */
function NoValue({ setting, value, onChange }: Pick<NumberRowProps, 'setting' | 'value' | 'onChange'>) {
  if (setting.without === undefined) return null;
  const text = i18n._(setting.without.label);
  return (
    <label className="touchable flex items-center gap-2 text-sm text-ink-2">
      <input
        type="checkbox"
        checked={value === null}
        aria-label={`${saidText(setting.label)}: ${text}`}
        onChange={(event) => {
          onChange(event.currentTarget.checked ? null : (defaultValue(setting) ?? ''));
        }}
        className="size-4 accent-accent"
      />
      {text}
    </label>
  );
}
