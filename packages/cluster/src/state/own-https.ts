/** Says whether this server serves its page by https, and how. */
import type { StateContext } from './context.ts';

/**
 * `self_signed`, `certificate`: the listener of `proxpanel-cluster https on` is open. `variables`: TLS_CERT_PATH. `none`: plain
 * http only, or the listener cannot open its port.
 */
export type HttpsKind = 'none' | 'self_signed' | 'certificate' | 'variables';

export function ownHttps({ own, memory }: Pick<StateContext, 'own' | 'memory'>): HttpsKind {
  if (own.certificatePath !== null) return 'variables';
  if (memory.https?.isListening !== true) return 'none';
  return memory.https.isSelfSigned ? 'self_signed' : 'certificate';
}
