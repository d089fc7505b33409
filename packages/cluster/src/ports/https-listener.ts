/** The listener that `proxpanel-cluster https on` adds (docs/security.md#https). */
import type { Sentence } from '@proxpanel/contracts/messages/say';

export interface HttpsListenerState {
  readonly port: number;
  /** False: the port cannot be opened, and `problem` says why. */
  readonly isListening: boolean;
  readonly isSelfSigned: boolean;
  /** When the certificate in use expires (ISO 8601). */
  readonly endsAt: string;
  /** Why the port cannot be opened, or why the certificate's files were not loaded. */
  readonly problem: Sentence | null;
}
