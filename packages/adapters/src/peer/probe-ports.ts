/**
 * Connects to PostgreSQL and Redis on another server, without a login. Checks that PostgreSQL and Redis really answer there,
 * and not another program (docs/joining.md#test-connection).
 */
import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import type { PortProbePort } from '@proxpanel/cluster/ports/peer-ports';
import { createStepWatch, type StepWatch } from '@proxpanel/cluster/ports/shared/step-watch';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import { networkFault, sayClosed, wrongServerFault, timeoutFault, type DialledAddress } from './network-errors.ts';

const SSL_REQUEST = Buffer.from([0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f]);
const PING = Buffer.from('*1\r\n$4\r\nPING\r\n');

interface Probe {
  readonly socket: Socket;
  readonly steps: StepWatch;
  readonly dialled: DialledAddress;
  readonly clock: ClockPort;
}

/** `timeoutMs` limits the whole check: to look up the host's name, to connect, and to wait for the answer. */
export function createPortProbes(clock: ClockPort, options: { readonly timeoutMs?: number } = {}): PortProbePort {
  const timeoutMs = options.timeoutMs ?? 5_000;
  return {
    postgresAnswers: (host, port) => runProbe(clock, dial(host, port, timeoutMs), port, knockPostgres),
    postgresHandshake: (host, port) => runProbe(clock, dial(host, port, timeoutMs), port, shakeHands),
    redisAnswers: (host, port) => runProbe(clock, dial(host, port, timeoutMs), port, knockRedis),
  };
}

function dial(host: string, port: number, timeoutMs: number): DialledAddress {
  const bare = withoutBrackets(host);
  return { host: bare, address: bare.includes(':') ? `[${bare}]:${port}` : `${bare}:${port}`, timeoutMs };
}

async function knockPostgres(probe: Probe) {
  // Equivalent mutant (ConditionalExpression 1): The event "data" always brings at least one byte.
  const { answer, roundTripMs } = await knock(probe, SSL_REQUEST, (received) => received.length >= 1);
  const letter = answer.toString('latin1', 0, 1);
  // PostgreSQL answers with exactly one byte, S or N. Another program may also begin its answer with an S, but then more
  // bytes follow.
  if (answer.length !== 1 || (letter !== 'S' && letter !== 'N')) throw wrongServerFault(probe.dialled, 'PostgreSQL');
  return { roundTripMs, tls: letter === 'S' };
}

async function knockRedis(probe: Probe) {
  const { dialled } = probe;
  const { answer, roundTripMs } = await knock(probe, PING, (received) => received.includes('\n'));
  const first = answer.toString('latin1').split('\r\n', 1)[0] ?? '';
  if (first.startsWith('-DENIED')) {
    const { address } = dialled;
    const why = say('Redis at {address} runs in protected mode and lets no other server in.', { address });
    throw new Fault('MAIN_REFUSED', why);
  }
  // Every error of Redis begins with a word in capitals (NOAUTH, LOADING). An error also proves that Redis answers.
  if (first !== '+PONG' && !/^-[A-Z]+( |$)/.test(first)) throw wrongServerFault(dialled, 'Redis');
  return { roundTripMs };
}

/** Also shows that large packets arrive, because the certificate fills one. And PostgreSQL logs a handshake that is left out. */
async function shakeHands(probe: Probe): Promise<void> {
  if (!(await knockPostgres(probe)).tls) return;
  probe.steps.step = 'handshake';
  // Nothing is sent, so it does not matter who answers.
  const secure = connectTls({ socket: probe.socket, rejectUnauthorized: false });
  await new Promise<void>((resolve, reject) => {
    secure.once('secureConnect', () => secure.end(resolve));
    secure.on('error', (error: NodeJS.ErrnoException) => {
      // PostgreSQL has answered, and may well agree with libpq.
      if (error.code?.startsWith('ERR_SSL_') === true) resolve();
      else reject(networkFault(error, probe.dialled, 'handshake'));
    });
  });
}

/** Sends `message`, and reads until `enough` returns true. The measured time goes from the message to the answer. */
function knock(
  { socket, clock }: Probe,
  message: Buffer,
  enough: (received: Buffer) => boolean,
): Promise<{ answer: Buffer; roundTripMs: number }> {
  const { promise, resolve } = Promise.withResolvers<{ answer: Buffer; roundTripMs: number }>();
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
  });
  return promise;
}

/** Runs `talk` on a new connection. Rejects as soon as the connection fails or its time is over. */
async function runProbe<Result>(
  clock: ClockPort,
  dialled: DialledAddress,
  port: number,
  talk: (probe: Probe) => Promise<Result>,
): Promise<Result> {
  const { promise: failure, reject } = Promise.withResolvers<never>();
  const socket = connect({ host: dialled.host, port });
  const steps = createStepWatch(dialled.host);
  steps.watchSocket(socket);
  const deadline = setTimeout(() => reject(timeoutFault(dialled, steps.step)), dialled.timeoutMs);
  socket.on('error', (error) => reject(networkFault(error, dialled, steps.step)));
  socket.once('close', () => reject(new Fault('MAIN_UNREACHABLE', sayClosed(dialled.address))));
  try {
    return await Promise.race([talk({ socket, steps, dialled, clock }), failure]);
  } finally {
    clearTimeout(deadline);
    socket.destroy();
  }
}
