/**
 * The keys of the panel. No key changes the cluster. The panel knows a key by its place on the keyboard (`code`), not by
 * its letter. So the keys also work while the keyboard types Arabic.
 */
import type { MessageDescriptor } from '@lingui/core';
import { msg } from '@lingui/core/macro';
import { CLUSTER_SETTINGS, CLUSTER_TAB } from '../../../stores/cluster-address.ts';

interface PageKey {
  code: string;
  letter: string;
  name: MessageDescriptor;
  address: string;
}

/** Pages of the Cluster tab. They open with G and then this key. Only admins have them. */
export const pageKeys: readonly PageKey[] = [
  { code: 'KeyO', letter: 'O', name: msg`Overview`, address: CLUSTER_TAB },
  { code: 'KeyH', letter: 'H', name: msg`History`, address: `${CLUSTER_TAB}/history` },
  { code: 'KeyS', letter: 'S', name: msg`Settings`, address: CLUSTER_SETTINGS },
];

/** The keys of older versions still work, but are not listed. */
const formerKeys: readonly Pick<PageKey, 'code' | 'address'>[] = [
  { code: 'KeyP', address: CLUSTER_SETTINGS },
  { code: 'KeyN', address: `${CLUSTER_SETTINGS}#notifications` },
  { code: 'KeyC', address: CLUSTER_SETTINGS },
];

type Shortcut =
  | { does: 'open_palette' }
  | { does: 'list_shortcuts' }
  | { does: 'ask_again' }
  /** G was pressed. The next key says which page opens. */
  | { does: 'await_page' }
  | { does: 'open_page'; address: string };

type Pressed = Pick<KeyboardEvent, 'code' | 'key' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;

/** Returns what a key does. null: nothing. `isAfterG`: the key before it was G, a moment ago. */
export function shortcutOf(pressed: Pressed, isAfterG: boolean): Shortcut | null {
  const { code, key, ctrlKey, metaKey, altKey, shiftKey } = pressed;
  if (ctrlKey || metaKey) return code === 'KeyK' && !altKey && !shiftKey ? { does: 'open_palette' } : null;
  if (altKey) return null;
  // The question mark is at different places. On an Arabic keyboard, its place is the same as on an English one.
  if (key === '?' || (shiftKey && code === 'Slash')) return { does: 'list_shortcuts' };
  if (shiftKey) return null;
  const page = isAfterG ? [...pageKeys, ...formerKeys].find((each) => each.code === code) : undefined;
  if (page !== undefined) return { does: 'open_page', address: page.address };
  if (code === 'KeyG') return { does: 'await_page' };
  return code === 'KeyR' ? { does: 'ask_again' } : null;
}
