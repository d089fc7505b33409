/**
 * State of the Cluster tab that is not in the page's address: the secret that is shown only once, the report that the admin
 * has closed, the choice to keep main, and numbers that are typed but not saved.
 */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { create } from 'zustand';
import { createJSONStorage, persist } from 'zustand/middleware';

/** A secret that is shown only once. In memory only. */
export interface ShownSecret {
  secret: string;
  /** SHA-256 of the secret. null: the server did not send it. */
  fingerprint: string | null;
  sentence: string;
  /** After a removal: the line that deletes the server's entry from a router. */
  routerLine?: string | null;
}

interface ClusterPageState {
  secret: ShownSecret | null;
  /** The last operation whose report the admin closed. Stored in this browser, so that it stays closed after a reload. */
  dismissedOperationId: string | null;
  showSecret: (secret: ShownSecret) => void;
  forgetSecret: () => void;
  dismissOperation: (operationId: string) => void;
}

const DISMISSED_KEY = 'proxpanel.dismissed_operation';

export const useClusterPage = create<ClusterPageState>((set) => ({
  secret: null,
  dismissedOperationId: window.localStorage.getItem(DISMISSED_KEY),
  showSecret: (secret) => {
    set({ secret });
  },
  forgetSecret: () => {
    set({ secret: null });
  },
  dismissOperation: (dismissedOperationId) => {
    window.localStorage.setItem(DISMISSED_KEY, dismissedOperationId);
    set({ dismissedOperationId });
  },
}));

/**
 * What an admin has typed under Advanced and not saved yet. null: the checkbox beside the number is ticked. A setting
 * that is missing here has its saved value.
 */
type TypedSettings = Partial<Record<keyof ClusterSettings, string | null>>;

interface TypedSettingsState {
  typed: TypedSettings;
  setTyped: (typed: TypedSettings) => void;
}

/** Keeps the typed numbers while the admin looks at other pages, and after a reload. Another browser tab has its own. */
export const useTypedSettings = create<TypedSettingsState>()(
  persist(
    (set) => ({
      typed: {},
      setTyped: (typed) => {
        set({ typed });
      },
    }),
    { name: 'proxpanel.typed_settings', storage: createJSONStorage(() => window.sessionStorage) },
  ),
);

/** The list of an old main's rows for which the admin has chosen to keep the present main. It outlasts a reload. */
export const useKeptMain = create<{ listId: string | null }>()(
  persist((): { listId: string | null } => ({ listId: null }), {
    name: 'proxpanel.kept_main',
    storage: createJSONStorage(() => window.sessionStorage),
  }),
);

/** Clears all state. Called at sign-out, so that the next person sees no secret. */
export function resetClusterPage(): void {
  useTypedSettings.setState({ typed: {} });
  useKeptMain.setState({ listId: null });
  window.localStorage.removeItem(DISMISSED_KEY);
  useClusterPage.setState({ secret: null, dismissedOperationId: null });
}
