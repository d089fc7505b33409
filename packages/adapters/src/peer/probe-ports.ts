/**
 * Connects to PostgreSQL and Redis on another server, without a login. Checks that PostgreSQL and Redis really answer there,
 * and not another program (docs/joining.md#test-connection).
 */
import { connect } from 'node:net';
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import type { PortProbePort } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import { networkFault, sayClosed, wrongServerFault, timeoutFault, type DialledAddress } from './network-errors.ts';

const SSL_REQUEST = Buffer.from([0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f]);
const PING = Buffer.from('*1\r\n$4\r\nPING\r\n');

/** `timeoutMs` limits the whole check: to look up the host's name, to connect, and to wait for the answer. */
export function createPortProbes(clock: ClockPort, options: { readonly timeoutMs?: number } = {}): PortProbePort {
  const timeoutMs = options.timeoutMs ?? 5_000;
  return {
    postgresAnswers: (host, port) => knockPostgres(clock, dial(host, port, timeoutMs), port),
    redisAnswers: (host, port) => knockRedis(clock, dial(host, port, timeoutMs), port),
  };
}

function dial(host: string, port: number, timeoutMs: number): DialledAddress {
  const bare = withoutBrackets(host);
  return { host: bare, address: bare.includes(':') ? `[${bare}]:${port}` : `${bare}:${port}`, timeoutMs };
}

async function knockPostgres(clock: ClockPort, dialled: DialledAddress, port: number) {
  // Equivalent mutant (ConditionalExpression 1): The event "data" always brings at least one byte.
  const { answer, roundTripMs } = await knock(clock, dialled, port, SSL_REQUEST, (received) => received.length >= 1);
  const letter = answer.toString('latin1', 0, 1);
  // PostgreSQL answers with exactly one byte, S or N. Another program may also begin its answer with an S, but then more
  // bytes follow.
  if (answer.length !== 1 || (letter !== 'S' && letter !== 'N')) throw wrongServerFault(dialled, 'PostgreSQL');
  return { roundTripMs, tls: letter === 'S' };
}

async function knockRedis(clock: ClockPort, dialled: DialledAddress, port: number) {
  const { answer, roundTripMs } = await knock(clock, dialled, port, PING, (received) => received.includes('\n'));
  const line = answer.toString('latin1').split('\r\n', 1)[0] ?? '';
  if (line.startsWith('-DENIED')) {
    const { address } = dialled;
    const why = say('Redis at {address} runs in protected mode and lets no other server in.', { address });
    throw new Fault('MAIN_REFUSED', why);
  }
  // Every error of Redis begins with a word in capitals (NOAUTH, LOADING). An error also proves that Redis answers.
  if (line !== '+PONG' && !/^-[A-Z]+( |$)/.test(line)) throw wrongServerFault(dialled, 'Redis');
  return { roundTripMs };
}

/**
 * Connects, sends `message`, and reads until `enough` returns true. The measured time goes from the message to the answer.
 */
function knock(
  clock: ClockPort,
  dialled: DialledAddress,
  port: number,
  message: Buffer,
  enough: (received: Buffer) => boolean,
): Promise<{ answer: Buffer; roundTripMs: number }> {
  const { promise, resolve, reject } = Promise.withResolvers<{ answer: Buffer; roundTripMs: number }>();
  const socket = connect({ host: dialled.host, port });
  const deadline = setTimeout(() => socket.destroy(timeoutFault(dialled)), dialled.timeoutMs);
  let received = Buffer.alloc(0);
  let sentAt = 0;
  socket.once('connect', () => {
    sentAt = clock.steadyMs();
    socket.write(message);
  });
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    // Another program may send data without end and without a line break. So stop after 4 kB. The first line of Redis is
    // always shorter.
    if (!enough(received) && received.length < 4_096) return;
    resolve({ answer: received, roundTripMs: clock.steadyMs() - sentAt });
    socket.destroy();
  });
  socket.once('error', (error) => {
    reject(networkFault(error, dialled));
  });
  socket.once('close', () => {
    clearTimeout(deadline);
    // If there was an answer or an error before, this `reject` does nothing.
    reject(new Fault('MAIN_UNREACHABLE', sayClosed(dialled.address)));
  });
  return promise;
}
