import { t } from '@lingui/core/macro';
import { useId, useState, type ComponentProps, type ReactNode } from 'react';
import { Button } from './button.tsx';

/** On a narrow screen the text has 16 px. If it is smaller, phones enlarge the whole page while somebody types. */
export const inputClass =
  'min-h-(--control) w-full rounded-md border border-line-strong bg-surface px-3 py-1.5 text-ink ' +
  'placeholder:text-muted max-md:text-[1rem] aria-invalid:border-bad disabled:bg-sunken disabled:text-muted';

interface Described {
  label: string;
  hint?: ReactNode;
  error?: string | undefined;
}

interface Inline {
  /** Label, input and hint share one line, if the screen is wide enough. */
  isInline?: boolean | undefined;
}

const INLINE = 'sm:grid sm:grid-cols-[7.5rem_11rem_1fr] sm:items-center sm:gap-x-3';

interface Wiring {
  id: string;
  'aria-invalid': true | undefined;
  'aria-describedby': string | undefined;
}

/** The label, hint and error message around a control. */
export function Frame({
  label,
  hint,
  error,
  isInline = false,
  children,
}: Described & Inline & { children: (wiring: Wiring) => ReactNode }) {
  const id = useId();
  const hintId = hint === undefined ? null : `${id}-hint`;
  const errorId = error === undefined ? null : `${id}-error`;
  const described = [hintId, errorId].filter((part) => part !== null).join(' ');
  return (
    <div className={`flex flex-col gap-1 ${isInline ? INLINE : ''}`}>
      <label htmlFor={id} className="text-sm font-medium">
        {label}
      </label>
      {children({
        id,
        'aria-invalid': error === undefined ? undefined : true,
        'aria-describedby': described === '' ? undefined : described,
      })}
      {hintId === null ? null : (
        <p id={hintId} className="text-sm text-muted">
          {hint}
        </p>
      )}
      {errorId === null ? null : (
        <p id={errorId} className="col-span-full text-sm text-bad">
          {error}
        </p>
      )}
    </div>
  );
}

interface TextFieldProps extends Described, Omit<ComponentProps<'input'>, 'id'> {}

/** A text field with label, hint and error message. */
export function TextField({ label, hint, error, isInline, className = '', ...input }: TextFieldProps & Inline) {
  return (
    <Frame label={label} hint={hint} error={error} isInline={isInline}>
      {(wiring) => (
        <input
          type="text"
          autoComplete="off"
          spellCheck={false}
          {...input}
          {...wiring}
          className={`${inputClass} ${className}`}
        />
      )}
    </Frame>
  );
}

type TextAreaFieldProps = Described & Omit<ComponentProps<'textarea'>, 'id'>;

/** For text that may have several lines. A `TextField` would join them. It grows with its text. */
export function TextAreaField({ label, hint, error, ...area }: TextAreaFieldProps) {
  return (
    <Frame label={label} hint={hint} error={error}>
      {(wiring) => (
        <textarea
          rows={2}
          dir="auto"
          autoComplete="off"
          spellCheck={false}
          {...area}
          {...wiring}
          className={`${inputClass} field-sizing-content max-h-48`}
        />
      )}
    </Frame>
  );
}

/** Returns the text as a `TextAreaField` reads it back. Otherwise a form would take an untouched text as changed. */
export const textAreaText = (text: string): string => text.replaceAll(/\r\n?/g, '\n');

interface SecretFieldProps extends TextFieldProps {
  /** Shown after the Show button, for example a Copy button. */
  beside?: ReactNode;
}

/** A field for a secret, with label. The text is hidden until the person clicks Show. */
export function SecretField({ label, hint, error, beside, ...input }: SecretFieldProps) {
  const [shown, setShown] = useState(false);
  return (
    <Frame label={label} hint={hint} error={error}>
      {(wiring) => (
        <div className="flex gap-2">
          <input
            autoComplete="off"
            spellCheck={false}
            {...input}
            {...wiring}
            type={shown ? 'text' : 'password'}
            dir="ltr"
            className={`${inputClass} font-mono`}
          />
          <Button
            aria-pressed={shown}
            aria-controls={wiring.id}
            onClick={() => {
              setShown(!shown);
            }}
          >
            {shown ? t`Hide` : t`Show`}
          </Button>
          {beside}
        </div>
      )}
    </Frame>
  );
}

type SelectFieldProps = Described & Omit<ComponentProps<'select'>, 'id'>;

export function SelectField({ label, hint, error, children, ...select }: SelectFieldProps) {
  return (
    <Frame label={label} hint={hint} error={error}>
      {(wiring) => (
        <select {...select} {...wiring} className={inputClass}>
          {children}
        </select>
      )}
    </Frame>
  );
}

interface CheckFieldProps extends Omit<ComponentProps<'input'>, 'id' | 'type'> {
  label: ReactNode;
  hint?: ReactNode;
  error?: string | undefined;
}

/** A checkbox. A click on its label works too. */
export function CheckField({ label, hint, error, ...input }: CheckFieldProps) {
  const id = useId();
  const hintId = hint === undefined ? null : `${id}-hint`;
  const errorId = error === undefined ? null : `${id}-error`;
  const described = [hintId, errorId].filter((part) => part !== null).join(' ');
  return (
    <div className="flex flex-col gap-1">
      <label htmlFor={id} className="touchable flex items-start gap-2.5">
        <input
          {...input}
          id={id}
          type="checkbox"
          aria-invalid={error === undefined ? undefined : true}
          aria-describedby={described === '' ? undefined : described}
          className="mt-1 size-4 shrink-0 accent-accent"
        />
        <span>{label}</span>
      </label>
      {hintId === null ? null : (
        <p id={hintId} className="text-sm text-muted">
          {hint}
        </p>
      )}
      {errorId === null ? null : (
        <p id={errorId} className="text-sm text-bad">
          {error}
        </p>
      )}
    </div>
  );
}

interface ChoiceProps extends Omit<ComponentProps<'input'>, 'id' | 'type'> {
  label: string;
  explanation: ReactNode;
}

/** One option of several (radio button), with an explanation. A click anywhere on it chooses it. */
export function Choice({ label, explanation, ...input }: ChoiceProps) {
  const id = useId();
  return (
    <div className="group relative flex items-start gap-2.5 rounded-md border border-line p-3 has-checked:border-accent has-disabled:bg-sunken/60">
      <input
        {...input}
        id={id}
        type="radio"
        aria-describedby={`${id}-more`}
        className="relative z-1 mt-1 size-4 shrink-0 accent-accent"
      />
      <div>
        {/* An option that cannot be chosen may have a link in its explanation. So the label must not cover it. */}
        <label htmlFor={id} className="font-medium after:absolute after:inset-0 group-has-disabled:after:hidden">
          {label}
        </label>
        <p id={`${id}-more`} className="text-sm text-muted">
          {explanation}
        </p>
      </div>
    </div>
  );
}
