import { Dialog as Primitive } from 'radix-ui';
import { useId, useState, type ReactNode } from 'react';
import { askBeforeClosing, DialogIdContext } from './unsaved-guards.ts';

interface DialogProps {
  title: string;
  /** Explains the dialog in one or two sentences. Screen readers read it when the dialog opens. */
  description: ReactNode;
  onClose: () => void;
  children?: ReactNode;
  /** The buttons. Put the safe one first. */
  footer: ReactNode;
  /** False: Escape does not close the dialog. */
  closable?: boolean;
  /** True: the dialog itself gets the focus, not its first field. Use it if nobody should type into that field. */
  focusSelf?: boolean;
  wide?: boolean;
  /** Shown beside the title. */
  beside?: ReactNode;
  /**
   * True: at the end side of the page, and as high as the page. The first button has the focus, not the first field: a drawer is
   * for a decision, and the safe button comes first. An element with `data-first-focus` has it instead.
   */
  isDrawer?: boolean;
}

const CENTRED = 'inset-x-0 top-1/2 mx-auto max-h-[92dvh] w-[calc(100vw-1.5rem)] -translate-y-1/2 rounded-xl';
const AT_END = 'inset-y-0 end-0 w-full md:w-130 md:rounded-s-xl animate-drawer';

/** A modal dialog. It is open while it is rendered. After that, the element that opened it gets the focus again. */
export function Dialog({
  title,
  description,
  onClose,
  children,
  footer,
  closable = true,
  focusSelf = false,
  wide = false,
  beside,
  isDrawer = false,
}: DialogProps) {
  const [opener] = useState(() => document.activeElement);
  const id = useId();
  const holdOpen = (event: Event): void => {
    if (!closable) event.preventDefault();
  };
  return (
    <Primitive.Root
      open
      onOpenChange={(open) => {
        if (!open && closable) askBeforeClosing(id, onClose);
      }}
    >
      <Primitive.Portal>
        <Primitive.Overlay className="fixed inset-0 z-50 bg-black/50 print:hidden" />
        <Primitive.Content
          onOpenAutoFocus={(event) => {
            if (!focusSelf && !isDrawer) return;
            event.preventDefault();
            firstFocus(event.currentTarget as HTMLElement | null, isDrawer)?.focus();
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            returnFocus(opener);
          }}
          onEscapeKeyDown={holdOpen}
          onInteractOutside={(event) => {
            // A click outside must not close the dialog, because it easily happens by mistake. Use Escape or the buttons.
            event.preventDefault();
          }}
          className={`fixed z-50 flex flex-col overflow-y-auto bg-raised shadow-overlay outline-none print:hidden ${isDrawer ? AT_END : `${CENTRED} ${wide ? 'max-w-3xl' : 'max-w-xl'}`}`}
        >
          {/* The buttons stay inside the scrolling part. So arrow keys scroll while a button has the focus. */}
          <div className={`flex flex-col p-5 max-md:px-4 ${isDrawer ? 'grow gap-5' : 'gap-4'}`}>
            <div className="flex flex-col gap-1.5">
              <div className="flex flex-wrap items-center gap-2">
                <Primitive.Title className="text-xl font-semibold">{title}</Primitive.Title>
                {beside}
              </div>
              <Primitive.Description asChild>
                <div className="text-muted">{description}</div>
              </Primitive.Description>
            </div>
            <DialogIdContext value={id}>{children}</DialogIdContext>
          </div>
          <div
            data-footer
            className="sticky bottom-0 flex flex-wrap items-start justify-end gap-2 border-t border-line bg-raised px-5 py-3 max-md:px-4"
          >
            {footer}
          </div>
        </Primitive.Content>
      </Primitive.Portal>
    </Primitive.Root>
  );
}

function firstFocus(dialog: HTMLElement | null, isDrawer: boolean): HTMLElement | null {
  if (!isDrawer) return dialog;
  return dialog?.querySelector<HTMLElement>('[data-first-focus], [data-footer] button') ?? null;
}

/**
 * Gives the focus back to `opener`, which had it before a dialog opened. The library does this only for its own trigger elements,
 * and our dialogs have none.
 */
export function returnFocus(opener: Element | null): void {
  const focused = document.activeElement;
  // The page may have moved the focus already, for example to its next step. But if a dialog below this one has it as a whole, the
  // library put it there only because something in that dialog was removed. So the field in that dialog gets it back.
  if (focused !== document.body && focused?.contains(opener) !== true) return;
  if (opener instanceof HTMLElement) opener.focus();
  // The opener may be gone, or disabled by the action that it has begun.
  if (opener === document.body || document.activeElement !== opener) document.querySelector('main')?.focus();
}
