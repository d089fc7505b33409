/** Follows a connection through its steps, so that a time-out can say which one did not end. */
import type { ClientRequest } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { Fault } from '@proxpanel/contracts/fault';
import { connectionSteps, type ConnectionStep } from '@proxpanel/contracts/health/connection-step';
import { withoutBrackets } from '@proxpanel/contracts/values/address';

const MISSING: Readonly<Record<ConnectionStep, string>> = {
  lookup: 'no answer from DNS',
  connect: 'no connection',
  handshake: 'no TLS handshake',
  reply: 'no answer',
};

export class StepTimeout extends Error {
  override readonly name = 'TimeoutError';
  readonly step: ConnectionStep;

  constructor(step: ConnectionStep, cause?: unknown) {
    super(MISSING[step], { cause });
    this.step = step;
  }
}

export interface StepWatch {
  step: ConnectionStep;
  /** Call it in the turn of the event loop that has made the socket. A later socket replaces an earlier one. */
  readonly watchSocket: (socket: Socket) => void;
  readonly watchRequest: (request: ClientRequest) => void;
}

export function createStepWatch(host: string): StepWatch {
  const reach = (step: ConnectionStep) => (): void => void (watch.step = step);
  const watch: StepWatch = {
    step: 'connect',
    watchSocket(socket) {
      watch.step = !socket.connecting ? 'reply' : isIP(withoutBrackets(host)) === 0 ? 'lookup' : 'connect';
      if (!socket.connecting) return;
      socket.once('lookup', reach('connect')).once('secureConnect', reach('reply'));
      socket.once('connect', reach('encrypted' in socket ? 'handshake' : 'reply'));
    },
    watchRequest: (request) => void request.once('socket', watch.watchSocket),
  };
  return watch;
}

/** Returns the step at which a call to another server failed. Of several attempts, the one that got furthest counts. */
export function failedStep(error: unknown): ConnectionStep {
  if (error instanceof StepTimeout) return error.step;
  if (Array.isArray(error))
    return connectionSteps.findLast((step) => error.map(failedStep).includes(step)) ?? 'connect';
  if (!(error instanceof Fault)) return 'connect';
  if (error.code === 'MAIN_UNRESOLVABLE') return 'lookup';
  return error.code === 'BAD_REPLY' || error.code === 'MAIN_REFUSED' ? 'reply' : failedStep(error.cause);
}
