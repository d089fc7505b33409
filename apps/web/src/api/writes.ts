/**
 * Says whether this server takes writes now (docs/api.md#read-only-servers). The banner above every page uses this, and so
 * does each button that changes something.
 */
import { t } from '@lingui/core/macro';
import { saidText } from './said.ts';
import { useMe } from './session.ts';
import { useViewerReasons } from './viewer.ts';

export interface Writes {
  allowed: boolean;
  /** This main refuses only sales (docs/safety.md#cut-off). */
  isCutOff: boolean;
  /** A sentence that says why it takes no writes. '' if the server takes writes. */
  sentence: string;
  /** The address of main, which takes writes. null: not known. */
  mainUrl: string | null;
  /** Reasons for disabled buttons that change records. Empty: this person may change them now. */
  reasons: readonly string[];
  /** The same for existing accounts and their sessions. */
  accountReasons: readonly string[];
  /** The same for the person's own account, which a viewer may change, too. */
  ownReasons: readonly string[];
}

const noReasons: readonly string[] = [];

export function useWrites(): Writes {
  const writes = useMe().data?.writes ?? null;
  const viewerReasons = useViewerReasons();
  // Until `me` is loaded, allow writes on the page. The server itself refuses them if it must.
  if (writes === null || writes.allowed) {
    return {
      allowed: true,
      isCutOff: false,
      sentence: '',
      mainUrl: null,
      reasons: viewerReasons,
      accountReasons: viewerReasons,
      ownReasons: noReasons,
    };
  }
  const sentence = writes.sentence === '' ? t`This server takes no changes now.` : saidText(writes);
  const isCutOff = writes.is_cut_off === true;
  const ownReasons = isCutOff ? noReasons : [sentence];
  return {
    allowed: false,
    isCutOff,
    sentence,
    mainUrl: writes.main_url,
    reasons: [...viewerReasons, sentence],
    accountReasons: [...viewerReasons, ...ownReasons],
    ownReasons,
  };
}
