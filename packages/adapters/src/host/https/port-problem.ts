import { messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { isFileError } from '../state/state-directory.ts';

/** Says why the port for https cannot be opened. `error` is that of `listen`. */
export function sayPortProblem(error: unknown, port: number): Sentence {
  if (isFileError(error, 'EADDRINUSE')) return say('Another program uses port {port}, which https needs.', { port });
  if (isFileError(error, 'EACCES')) {
    return say('The panel may not open port {port} for https: it needs CAP_NET_BIND_SERVICE.', { port });
  }
  return say('Port {port} cannot be opened for https: {reason}', { port, reason: messageOf(error) });
}
