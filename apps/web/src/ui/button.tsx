import { useId, type ComponentProps, type ReactNode } from 'react';
import { RunningIcon } from './running-icon.tsx';

export type ButtonKind = 'primary' | 'plain' | 'danger' | 'quiet';

const kinds: Record<ButtonKind, string> = {
  primary: 'bg-ink text-surface border-transparent enabled:hover:bg-ink-2',
  plain: 'bg-surface text-ink border-line-strong enabled:hover:bg-sunken',
  danger: 'bg-bad text-on-bad border-transparent enabled:hover:bg-bad-hover',
  quiet: 'bg-transparent text-accent border-transparent enabled:hover:bg-sunken',
};

const base =
  'inline-flex items-center justify-center gap-2 rounded-md border text-base font-medium ' +
  'whitespace-nowrap disabled:cursor-not-allowed disabled:border-line disabled:bg-sunken disabled:text-muted print:hidden';

export function buttonClass(kind: ButtonKind, compact = false): string {
  return `${base} ${compact ? 'min-h-(--control-compact) px-2.5 py-1' : 'min-h-(--control) px-3.5 py-1.5'} ${kinds[kind]}`;
}

export interface ButtonProps extends ComponentProps<'button'> {
  kind?: ButtonKind;
  /** The action runs. The button shows this and ignores further clicks. */
  busy?: boolean;
  /** A little smaller, for the rows of a table. */
  compact?: boolean;
}

export function Button(props: ButtonProps) {
  const { kind = 'plain', busy = false, compact = false, className = '', children, disabled, ...rest } = props;
  return (
    <button
      type="button"
      {...rest}
      disabled={disabled === true || busy}
      aria-busy={busy || undefined}
      className={`${buttonClass(kind, compact)} ${className}`}
    >
      {busy ? <Spinner /> : null}
      {children}
    </button>
  );
}

export function Spinner() {
  return <RunningIcon aria-hidden="true" className="size-3.5 shrink-0" />;
}

interface ReasonedButtonProps extends ButtonProps {
  /** Sentences that say why the action is not allowed now (docs/decisions.md#reasons-not-booleans). Empty: it is allowed. */
  reasons: readonly string[];
  /** Alignment of the sentences under the button. Use `end` in the footer of a dialog. */
  align?: 'start' | 'end';
}

/** A button. If it is disabled, the reasons are shown below it. */
export function ReasonedButton({ reasons, disabled, align = 'start', ...rest }: ReasonedButtonProps) {
  const id = useId();
  const blocked = reasons.length > 0;
  return (
    <div className={`flex flex-col gap-1 print:hidden ${align === 'end' ? 'items-end text-end' : 'items-start'}`}>
      <Button {...rest} disabled={disabled === true || blocked} aria-describedby={blocked ? id : undefined} />
      {blocked ? (
        <p id={id} className="max-w-prose text-sm text-muted">
          {reasons.join(' ')}
        </p>
      ) : null}
    </div>
  );
}

interface IconButtonProps extends Omit<ComponentProps<'button'>, 'children'> {
  'aria-label': string;
  reasons: readonly string[];
  children: ReactNode;
}

/**
 * A small button, such as "×". It has no space for a sentence beside it. So when it is disabled, it shows its reasons on
 * hover and on focus, and the keyboard can still reach it.
 */
export function IconButton({ reasons, onClick, children, ...rest }: IconButtonProps) {
  const id = useId();
  const blocked = reasons.length > 0;
  return (
    <span className="group relative inline-flex print:hidden">
      <button
        type="button"
        {...rest}
        aria-disabled={blocked || undefined}
        aria-describedby={blocked ? id : undefined}
        onClick={blocked ? undefined : onClick}
        className="inline-flex size-(--control-compact) items-center justify-center rounded-md text-xl leading-none text-muted not-aria-disabled:hover:bg-bad-soft not-aria-disabled:hover:text-bad aria-disabled:cursor-not-allowed aria-disabled:text-line-strong"
      >
        {children}
      </button>
      {blocked ? (
        <span
          id={id}
          role="tooltip"
          className="invisible absolute top-full end-0 z-20 mt-1 w-64 rounded-md border border-line bg-surface p-2 text-start text-sm text-ink shadow-lg group-focus-within:visible group-hover:visible"
        >
          {reasons.join(' ')}
        </span>
      ) : null}
    </span>
  );
}
