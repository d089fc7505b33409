import { t } from '@lingui/core/macro';
import { Command } from 'cmdk';
import { Dialog } from 'radix-ui';
import { useEffect, useEffectEvent, useState, type KeyboardEvent } from 'react';
import { returnFocus } from './dialog.tsx';

export interface PaletteItem {
  name: string;
  /** More about the item, at the end of its line. */
  hint?: string | undefined;
  onChoose: () => void;
}

export interface PaletteGroup {
  name: string;
  items: readonly PaletteItem[];
}

export type SearchState = 'too_short' | 'running' | 'failed' | 'done';

interface CommandPaletteProps {
  title: string;
  typed: string;
  onType: (typed: string) => void;
  /** What matches the typed text, in the order shown. */
  groups: readonly PaletteGroup[];
  /** The state of the search on the server, whose results are part of `groups`. */
  search: SearchState;
  /** Enter was pressed with nothing to open yet. The search should start now, or again. */
  onSearchNow: () => void;
  onClose: () => void;
}

const groupClass =
  '[&_[cmdk-group-heading]]:px-3 [&_[cmdk-group-heading]]:pt-3 [&_[cmdk-group-heading]]:pb-1 ' +
  '[&_[cmdk-group-heading]]:text-xs [&_[cmdk-group-heading]]:text-muted';

/**
 * A list of everything that a person can open, with a field that searches in it. Up and Down choose an item, and Enter opens it.
 * It is open while it is rendered.
 */
export function CommandPalette({ title, typed, onType, groups, search, onSearchNow, onClose }: CommandPaletteProps) {
  const [opener] = useState(() => document.activeElement);
  const first = groups[0]?.items[0];
  // People press Enter before the results arrive. It then opens the first of them.
  const [isAwaited, setIsAwaited] = useState(false);
  const isReady = isAwaited && first !== undefined;
  const openFirst = useEffectEvent(() => first?.onChoose());
  useEffect(() => {
    if (isReady) openFirst();
  }, [isReady]);
  const awaitResults = ({ key, nativeEvent }: KeyboardEvent): void => {
    if (key !== 'Enter' || nativeEvent.isComposing || first !== undefined) return;
    setIsAwaited(true);
    onSearchNow();
  };
  const note = noteOf(search, first !== undefined);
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
          <Command label={title} loop shouldFilter={false} onKeyDown={awaitResults}>
            <Command.Input
              value={typed}
              onValueChange={(text) => {
                setIsAwaited(false);
                onType(text);
              }}
              placeholder={title}
              className="min-h-12 w-full border-b border-line bg-transparent px-4 text-ink outline-none max-md:text-[1rem] placeholder:text-muted"
            />
            <Command.List hidden={first === undefined} className="max-h-[60dvh] overflow-y-auto p-1.5">
              {groups.map(({ name, items }) => (
                <Command.Group key={name} heading={name} className={groupClass}>
                  {items.map((item) => (
                    <Command.Item
                      key={item.name}
                      value={`${item.name} ${name}`}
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
            <p role="status" className={note === null ? '' : 'px-3 py-4 text-center text-muted'}>
              {note}
            </p>
          </Command>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

function noteOf(search: SearchState, hasItems: boolean): string | null {
  if (search === 'running') return t`Searching…`;
  if (search === 'failed')
    return hasItems ? t`The search for subscribers failed.` : t`The search failed. Try again with Enter.`;
  if (hasItems) return null;
  return search === 'too_short' ? t`Type one more letter to find a subscriber.` : t`Nothing is called that.`;
}
