/** Fields that several dialogs ask for before something important is done. */
import { t } from '@lingui/core/macro';
import { TextField } from './field.tsx';
import { Unsaved } from './unsaved.tsx';

interface TypedProps {
  value: string;
  onChange: (value: string) => void;
}

interface ReasonFieldProps extends TypedProps {
  /** Where other people read the reason. */
  hint?: string;
  /** True: the dialog wants a reason. */
  isNeeded?: boolean;
}

/** Asks why something is done. */
export function ReasonField({ hint = t`Shown in the history.`, isNeeded = false, value, onChange }: ReasonFieldProps) {
  return (
    <>
      <TextField
        label={isNeeded ? t`Reason` : t`Reason (optional)`}
        hint={hint}
        maxLength={500}
        value={value}
        onChange={(event) => {
          onChange(event.currentTarget.value);
        }}
      />
      {value.trim() === '' ? null : <Unsaved />}
    </>
  );
}

/** Asks for a name that the person can read beside it. So nobody confirms by mistake. */
export function NameField({ name, value, onChange }: TypedProps & { name: string }) {
  return (
    <TextField
      label={t`Type the display name “${name}” to confirm`}
      value={value}
      onChange={(event) => {
        // A name that was copied from an Arabic sentence may have brought the invisible characters around it.
        onChange(event.currentTarget.value.replace(/[\u2066-\u2069]/g, ''));
      }}
    />
  );
}
