/**
 * Fields for days and times. A browser reports a half-typed one as empty, and may send no `change` for it. These fields tell the
 * two apart, because empty means "never" or "any day".
 */
import { t } from '@lingui/core/macro';
import {
  useEffect,
  useImperativeHandle,
  useRef,
  useState,
  type ComponentProps,
  type Ref,
  type SyntheticEvent,
} from 'react';
import { Frame, inputClass, TextField } from './field.tsx';
import { useZoneSentence } from './time-zone-note.tsx';

/** Without a limit, a year takes six digits. */
const LAST_DAY = '9999-12-31';

/** Stands for a half-typed day or time in the value of a `DayTimeField`. */
const INCOMPLETE = '?';

const textOf = (input: HTMLInputElement | null): string =>
  input?.validity.badInput === true ? INCOMPLETE : (input?.value ?? '');

/** A day that limits a list. */
export function DayFilterField({ error, ...field }: Omit<ComponentProps<typeof TextField>, 'type'>) {
  const [isIncomplete, setIsIncomplete] = useState(false);
  const check = (event: SyntheticEvent<HTMLInputElement>): void => {
    setIsIncomplete(event.currentTarget.validity.badInput);
  };
  const isIgnored = isIncomplete && field.value === '';
  return (
    <TextField
      {...field}
      type="date"
      max={LAST_DAY}
      error={isIgnored ? t`This day is incomplete or does not exist, so it filters nothing.` : error}
      onInput={check}
      onKeyUp={check}
      onBlur={(event) => {
        check(event);
        field.onBlur?.(event);
      }}
    />
  );
}

interface DayTimeFieldProps {
  label: string;
  /** Says what an empty field means. */
  hint: string;
  error: string | undefined;
  /** '', `2027-01-31` or `2027-01-31T18:30`. While a person types, a part may be missing or `INCOMPLETE`. */
  value: string;
  onChange: (value: string) => void;
  /** Gets the day's input. */
  ref?: Ref<HTMLInputElement | null>;
}

/** A day with an optional time, in the page's time zone. */
export function DayTimeField({ label, hint, error, value, onChange, ref }: DayTimeFieldProps) {
  const day = useRef<HTMLInputElement>(null);
  const time = useRef<HTMLInputElement>(null);
  useImperativeHandle<HTMLInputElement | null, HTMLInputElement | null>(ref, () => day.current);
  // The inputs are not controlled, because writing to a half-typed one would empty it.
  const shown = useRef('');
  useEffect(() => {
    if (value === shown.current || day.current === null || time.current === null) return;
    const [dayText = '', timeText = ''] = value.split('T');
    day.current.value = dayText;
    time.current.value = timeText;
    shown.current = typedIn(day.current, time.current);
  }, [value]);
  const report = (): void => {
    const typed = typedIn(day.current, time.current);
    if (typed === shown.current) return;
    shown.current = typed;
    onChange(typed);
  };
  // `keydown` comes before Enter sends the form.
  const events = { onChange: report, onKeyDown: report, onKeyUp: report, onBlur: report };
  const hints = [t`A day without a time means the start of that day.`, useZoneSentence(), hint];
  return (
    <Frame label={label} hint={hints.filter((text) => text !== null).join(' ')} error={error}>
      {({ id, ...wiring }) => (
        <div className="flex flex-wrap gap-2">
          <input
            ref={day}
            id={id}
            type="date"
            max={LAST_DAY}
            {...wiring}
            {...events}
            className={`${inputClass} flex-3 basis-38`}
          />
          <input
            ref={time}
            type="time"
            aria-label={t`Time of day (optional)`}
            {...wiring}
            {...events}
            className={`${inputClass} flex-2 basis-28`}
          />
        </div>
      )}
    </Frame>
  );
}

function typedIn(day: HTMLInputElement | null, time: HTMLInputElement | null): string {
  return textOf(time) === '' ? textOf(day) : `${textOf(day)}T${textOf(time)}`;
}
