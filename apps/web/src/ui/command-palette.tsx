import { t } from '@lingui/core/macro';
import { Command } from 'cmdk';
import { Dialog } from 'radix-ui';
import { useState } from 'react';
import { returnFocus } from './dialog.tsx';

export interface PaletteItem {
  name: string;
  /** More about the item, at the end of its line. */
  hint?: string | undefined;
  /** The search for which the server returned it. The list keeps it for this text, even if its name does not match. */
  foundBy?: string;
  onChoose: () => void;
}

export interface PaletteGroup {
  name: string;
  items: readonly PaletteItem[];
}

interface CommandPaletteProps {
  title: string;
  typed: string;
  onType: (typed: string) => void;
  groups: readonly PaletteGroup[];
  onClose: () => void;
}

const groupClass =
  '[&_[cmdk-group-heading]]:px-3 [&_[cmdk-group-heading]]:pt-3 [&_[cmdk-group-heading]]:pb-1 ' +
  '[&_[cmdk-group-heading]]:text-xs [&_[cmdk-group-heading]]:text-muted';

/**
 * A list of everything that a person can open, with a field that searches in it. Up and Down choose an item, and Enter opens it.
 * It is open while it is rendered.
 */
export function CommandPalette({ title, typed, onType, groups, onClose }: CommandPaletteProps) {
  const [opener] = useState(() => document.activeElement);
  return (
    <Dialog.Root
      open
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
    >
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-50 bg-black/50 print:hidden" />
        <Dialog.Content
          aria-describedby={undefined}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            returnFocus(opener);
          }}
          className="fixed inset-x-3 top-[12dvh] z-50 mx-auto max-w-xl overflow-hidden rounded-xl bg-raised shadow-overlay outline-none print:hidden"
        >
          <Dialog.Title className="sr-only">{title}</Dialog.Title>
          <Command label={title} loop>
            <Command.Input
              value={typed}
              onValueChange={onType}
              placeholder={title}
              className="min-h-12 w-full border-b border-line bg-transparent px-4 text-ink outline-none max-md:text-[1rem] placeholder:text-muted"
            />
            <Command.List className="max-h-[60dvh] overflow-y-auto p-1.5">
              <Command.Empty className="px-3 py-6 text-center text-muted">{t`Nothing is called that.`}</Command.Empty>
              {groups.map(({ name, items }) => (
                <Command.Group key={name} heading={name} className={groupClass}>
                  {items.map((item) => (
                    <Command.Item
                      key={item.name}
                      value={`${item.name} ${name} ${item.foundBy ?? ''}`}
                      onSelect={item.onChoose}
                      className="flex min-h-(--control) cursor-pointer items-center justify-between gap-4 rounded-md px-3 py-1.5 data-[selected=true]:bg-sunken forced-colors:data-[selected=true]:underline"
                    >
                      <span className="min-w-0 break-words">{item.name}</span>
                      {item.hint === undefined ? null : (
                        <span className="max-w-1/2 truncate text-sm text-muted">{item.hint}</span>
                      )}
                    </Command.Item>
                  ))}
                </Command.Group>
              ))}
            </Command.List>
          </Command>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
