import { t } from '@lingui/core/macro';
import { Suspense, useState } from 'react';
import { useMe } from '../api/session.ts';
import { Palette } from '../features/panel/keyboard/palette.tsx';
import { useShortcuts } from '../features/panel/keyboard/use-shortcuts.ts';
import { Key } from '../ui/key.tsx';
import { lazyPage } from './lazy-page.tsx';
import { settingsTabs } from './settings-page.tsx';

// The palette is not loaded on demand, because the letters that a person types meanwhile would be lost.
const ShortcutsDialog = lazyPage(
  async () => (await import('../features/panel/keyboard/shortcuts-dialog.tsx')).ShortcutsDialog,
);

export interface PanelKeyboardProps {
  seesAll: boolean;
  /** The pages of the panel that this person may open. */
  pages: readonly { name: string; address: string }[];
}

/** The keys of the panel, and the button that opens the command palette. */
export function PanelKeyboard({ seesAll, pages }: PanelKeyboardProps) {
  const [shown, setShown] = useState<'palette' | 'shortcuts' | null>(null);
  const tabs = settingsTabs(useMe().data);
  const openPalette = (): void => {
    setShown('palette');
  };
  const close = (): void => {
    setShown(null);
  };
  useShortcuts({
    seesAll,
    onPalette: openPalette,
    onList: () => {
      setShown('shortcuts');
    },
  });
  return (
    <>
      <button
        type="button"
        className="flex min-h-(--control-compact) items-center justify-between gap-2 rounded-md border border-line px-2.5 text-sm text-muted hover:border-line-strong hover:text-ink"
        onClick={openPalette}
      >
        {t`Search`}
        <span aria-hidden="true" className="flex gap-1">
          <Key name="Ctrl" />
          <Key name="K" />
        </span>
      </button>
      {shown === 'palette' ? <Palette seesAll={seesAll} pages={pages} tabs={tabs} onClose={close} /> : null}
      <Suspense fallback={null}>
        {shown === 'shortcuts' ? <ShortcutsDialog seesAll={seesAll} onClose={close} /> : null}
      </Suspense>
    </>
  );
}
