/** Why an attempt failed, in our own words: a receiver's text or a library's error may contain a secret. */
import type { Failure, SendResult } from '@proxpanel/cluster/ports/notifier-ports';
import { StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import { Fault, messageOf, sentenceOf } from '@proxpanel/contracts/fault';
import type { ConnectionStep } from '@proxpanel/contracts/health/connection-step';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

const MAX_PAUSE_MS = 3_600_000;

export const DELIVERED: SendResult = { outcome: 'delivered' };

export function final(code: string, sentence: Sentence): Failure {
  return { outcome: 'final', cause: { code, ...sentence } };
}

export function retry(code: string, sentence: Sentence, afterMs = 0): Failure {
  return {
    outcome: 'retry',
    cause: { code, ...sentence },
    afterMs: afterMs > 0 ? Math.min(afterMs, MAX_PAUSE_MS) : null,
  };
}

export function resultOfError(error: unknown): SendResult {
  if (error instanceof Fault) {
    return error.code === 'INVALID_REQUEST'
      ? final('forbidden_target', sentenceOf(error))
      : retry('wrong_key', say('The PANEL_ENCRYPTION_KEY of this server does not open the stored secret.'));
  }
  if (error instanceof StepTimeout) return retry('timeout', sayTimeout(error.step));
  const text = messageOf(error);
  if (text.includes('getaddrinfo')) return retry('unknown_host', say('The host name cannot be resolved.'));
  if (/certificate/i.test(text)) return retry('certificate', say('The certificate of the receiver is not trusted.'));
  if (/TLS|SSL/.test(text)) return retry('tls', say('TLS failed. Check the port and the encryption.'));
  if (/abort|timeout/i.test(text)) return retry('timeout', sayTimeout('reply'));
  return retry('unreachable', say('The receiver cannot be reached.'));
}

function sayTimeout(step: ConnectionStep): Sentence {
  switch (step) {
    case 'lookup':
      return say('DNS did not resolve the host name in time.');
    case 'connect':
      return say('The receiver accepted no connection in time.');
    case 'handshake':
      return say('The TLS handshake with the receiver did not end in time.');
    case 'reply':
      return say('The receiver did not answer in time.');
  }
}
