/**
 * Turns network errors into Faults. A Fault says why another server could not be reached, with one sentence and a code from
 * a fixed list.
 */
import { StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import type { ConnectionStep } from '@proxpanel/contracts/health/connection-step';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

const UNRESOLVABLE = new Set(['ENOTFOUND', 'EAI_AGAIN', 'EAI_NONAME', 'EAI_NODATA', 'EAI_FAIL']);
const TIMED_OUT = new Set(['ETIMEDOUT', 'ABORT_ERR']);

export interface DialledAddress {
  /** The address as the admin knows it: host:port or URL. */
  readonly address: string;
  readonly host: string;
  readonly timeoutMs: number;
}

/**
 * Returns the Fault for an error of a socket or of an HTTP request: MAIN_UNRESOLVABLE, MAIN_TIMEOUT, MAIN_UNREACHABLE or
 * BAD_REPLY. `step`: how far the connection had got.
 */
export function networkFault(error: unknown, dialled: DialledAddress, step: ConnectionStep): Fault {
  if (error instanceof Fault) return error;
  const codes = codesOf(error);
  const has = (code: string) => codes.includes(code);
  const unreachable = (sentence: Sentence) => new Fault('MAIN_UNREACHABLE', sentence, { cause: error });
  const { address, host } = dialled;
  if (codes.some((code) => UNRESOLVABLE.has(code))) {
    const why = has('EAI_AGAIN')
      ? say('The address "{host}" cannot be resolved, because DNS does not answer.', { host })
      : say('The address "{host}" cannot be resolved: check the spelling, or give the IP address.', { host });
    return new Fault('MAIN_UNRESOLVABLE', why, { cause: error });
  }
  if (has('ECONNREFUSED')) {
    return unreachable(
      say('{address} refuses the connection: nothing listens there, or a firewall rejects it.', { address }),
    );
  }
  if (codes.some((code) => TIMED_OUT.has(code)) || isTimeout(error)) return timeoutFault(dialled, step, error);
  if (has('EHOSTUNREACH') || has('ENETUNREACH'))
    return unreachable(say('There is no route to {address}.', { address }));
  if (has('ECONNRESET') || has('EPIPE')) return unreachable(sayClosed(address));
  if (codes.some((code) => code.startsWith('HPE_'))) {
    return wrongServerFault(dialled, say('an HTTP server'), error);
  }
  if (codes.some((code) => code === 'EPROTO' || code.startsWith('ERR_SSL_'))) {
    return unreachable(say('{address} does not speak TLS: try http:// instead.', { address }));
  }
  if (codes.some((code) => code.includes('CERT') || code === 'UNABLE_TO_VERIFY_LEAF_SIGNATURE')) {
    const text = say('The certificate of {address} is not trusted here ({why}).', { address, why: messageOf(error) });
    return unreachable(inTurn(text, say('Name its authority in NODE_EXTRA_CA_CERTS.')));
  }
  return unreachable(say('{address} cannot be reached: {why}.', { address, why: messageOf(error) }));
}

/** Returns the Fault for a connection whose time ran out at `step`. */
export function timeoutFault(dialled: DialledAddress, step: ConnectionStep, cause?: unknown): Fault {
  return new Fault('MAIN_TIMEOUT', sayTimeout(dialled, step), { cause: new StepTimeout(step, cause) });
}

function sayTimeout({ address, host, timeoutMs }: DialledAddress, step: ConnectionStep): Sentence {
  const params = { address, limit_ms: timeoutMs };
  switch (step) {
    case 'lookup':
      return say('DNS did not resolve "{host}" within {limit_ms}.', { host, limit_ms: timeoutMs });
    case 'connect':
      return say(
        '{address} accepted no connection within {limit_ms}: the machine is off, or the network or a firewall drops the packets.',
        params,
      );
    case 'handshake':
      return say('{address} accepted the connection, but the TLS handshake did not end within {limit_ms}.', params);
    case 'reply':
      return say('{address} accepted the connection, but did not answer within {limit_ms}.', params);
  }
}

/** `address` ended the connection before it had answered. */
export function sayClosed(address: string): Sentence {
  return say('{address} closed the connection without an answer.', { address });
}

/** Returns the Fault for an address at which another kind of program answers. `expected`: a name, or a few words. */
export function wrongServerFault({ address }: DialledAddress, expected: string | Sentence, cause?: unknown): Fault {
  return new Fault('BAD_REPLY', say('{address} answers, but not as {expected} does.', { address, expected }), {
    cause,
  });
}

/** Returns true only if it is certain that no byte of the request was sent. */
export function failedToConnect(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  if (error instanceof AggregateError) return error.errors.every(failedToConnect);
  const { code = '' } = error as NodeJS.ErrnoException;
  const isUntrusted = /CERT|^UNABLE_TO_VERIFY_LEAF_SIGNATURE$/.test(code);
  return isUntrusted || /^(connect|getaddrinfo|handshake) E[A-Z]/.test(error.message) || failedToConnect(error.cause);
}

function isTimeout(error: unknown): boolean {
  return error instanceof Error && (error.name === 'TimeoutError' || error.name === 'AbortError');
}

/** Returns the codes of the error and of its causes. If a host has several addresses, there is one error for each. */
function codesOf(error: unknown): string[] {
  if (!(error instanceof Error)) return [];
  const own = 'code' in error && typeof error.code === 'string' ? [error.code] : [];
  const inner = error instanceof AggregateError ? error.errors.flatMap(codesOf) : [];
  return [...own, ...inner, ...codesOf(error.cause)];
}
