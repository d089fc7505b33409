import { Tooltip } from 'radix-ui';
import { useId } from 'react';
import { Button, type ButtonProps } from './button.tsx';
import { firstClickOnly } from './click-guard.tsx';

interface WriteButtonProps extends Omit<ButtonProps, 'disabled' | 'title'> {
  /** Sentences that say why changes are not allowed now. Empty: they are allowed. */
  reasons: readonly string[];
}

/**
 * A button that changes something. While changes are not allowed, the keyboard can still reach it. The button then shows the
 * reasons on hover and on focus, and screen readers read them. A page has too many such buttons to show a sentence beside
 * each.
 */
export function WriteButton({ reasons, onClick, className = '', ...rest }: WriteButtonProps) {
  const id = useId();
  if (reasons.length === 0) return <Button {...rest} className={className} onClick={firstClickOnly(onClick)} />;
  const why = reasons.join(' ');
  return (
    <span className="inline-flex">
      <Tooltip.Provider delayDuration={200}>
        <Tooltip.Root>
          <Tooltip.Trigger asChild>
            <Button
              {...rest}
              aria-disabled="true"
              aria-describedby={id}
              className={`aria-disabled:cursor-not-allowed aria-disabled:border-line aria-disabled:bg-sunken aria-disabled:text-muted aria-disabled:hover:bg-sunken ${className}`}
              onClick={(event) => {
                // This also keeps the key Enter from sending the form.
                event.preventDefault();
              }}
            />
          </Tooltip.Trigger>
          <Tooltip.Portal>
            <Tooltip.Content
              side="bottom"
              sideOffset={4}
              collisionPadding={8}
              className="z-60 max-w-72 rounded-md border border-line bg-surface p-2 text-sm text-ink shadow-lg"
            >
              {why}
            </Tooltip.Content>
          </Tooltip.Portal>
        </Tooltip.Root>
      </Tooltip.Provider>
      <span id={id} className="sr-only">
        {why}
      </span>
    </span>
  );
}
