/**
 * The connection to the local Redis. After an interruption, it connects again by itself. Every command has a time-out
 * (CONTRIBUTING.md#style).
 */
import { Redis } from 'ioredis';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

export const REDIS_TIMEOUT_MS = 5_000;
const LONGEST_PAUSE_MS = 2_000;
const TIMED_OUT = 'Command timed out';
/** With docker, a stopped container also loses its name and its address. */
const NOBODY_LISTENS = /\b(ECONNREFUSED|ECONNRESET|EPIPE|ENOENT|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH)\b/;

export interface RedisConnection {
  /**
   * Sends one command. Faults: REDIS_DOWN when Redis cannot be reached or does not answer in time; NOT_AVAILABLE when Redis
   * refuses the command. Their sentences contain no arguments, because some arguments are passwords.
   */
  send(name: string, ...args: (string | number)[]): Promise<unknown>;
  /** After a failed command: whether Redis runs all the same. It may refuse the login, hang, or load its data. */
  isRunning(): boolean;
  close(): void;
}

export interface RedisConnectionOptions {
  /** The name of the connection in CLIENT LIST. */
  readonly name?: string;
  /** Time limit for connecting, and for each command. Default 5 000. */
  readonly timeoutMs?: number;
}

/** Returns at once and never throws. While Redis cannot be reached, each command fails with a Fault. */
export function connectToRedis(
  url: string,
  log: LogPort,
  { name: connectionName = 'proxpanel-cluster', timeoutMs = REDIS_TIMEOUT_MS }: RedisConnectionOptions = {},
): RedisConnection {
  let lastFault: string | null = null;
  // A Redis that hangs still accepts connections. Until it answers again, callers must not each wait for their own time-out.
  let hangs = false;
  const client = new Redis(url, {
    connectionName,
    connectTimeout: timeoutMs,
    commandTimeout: timeoutMs,
    // Do not keep commands in a queue while Redis cannot be reached. Otherwise a command might be sent minutes later, when
    // the caller no longer waits for it.
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    maxRetriesPerRequest: 0,
    retryStrategy: (times) => Math.min(50 * 2 ** Math.min(times, 10), LONGEST_PAUSE_MS),
  });
  client.on('error', (error: unknown) => {
    const reason = safeMessage(error);
    // Log each new reason once, and not every attempt.
    if (reason !== lastFault) log.warn({ reason }, 'connecting to Redis failed; retrying');
    lastFault = reason;
  });
  client.on('ready', () => {
    if (lastFault !== null) log.info({}, 'Redis is reachable again');
    lastFault = null;
    hangs = false;
  });

  return {
    send: async (name, ...args) => {
      if (!hangs) await firstAttempt(client, timeoutMs);
      if (client.status !== 'ready') {
        throw new Fault(
          'REDIS_DOWN',
          lastFault === null ? 'Redis is not reachable.' : `Redis is not reachable: ${lastFault}.`,
        );
      }
      try {
        return await client.call(name, ...args);
      } catch (error) {
        if (safeMessage(error) === TIMED_OUT) {
          hangs = true;
          // The connection may be broken without a message. Then every later command would also get no answer.
          client.disconnect(true);
        }
        throw faultOf(error, name);
      }
    },
    isRunning() {
      if (client.status === 'ready' || client.status === 'connect') return true;
      return lastFault === null ? hangs : !NOBODY_LISTENS.test(lastFault);
    },
    close: () => {
      client.disconnect();
    },
  };
}

function faultOf(error: unknown, name: string): Fault {
  const reason = safeMessage(error);
  // Do not pass the error as `cause`: it contains the whole command, and its arguments may be passwords.
  if (isRefusal(error)) return new Fault('NOT_AVAILABLE', `Redis refuses ${name}: ${reason}`);
  return new Fault('REDIS_DOWN', `Redis did not answer ${name}: ${reason}.`);
}

/**
 * If the client is still connecting, waits until this has succeeded or failed. Otherwise the first command after the start
 * of this process would always fail.
 */
async function firstAttempt(client: Redis, timeoutMs: number): Promise<void> {
  if (client.status !== 'connecting' && client.status !== 'connect') return;
  const { promise, resolve } = Promise.withResolvers<void>();
  const done = () => {
    resolve();
  };
  const deadline = setTimeout(done, timeoutMs);
  client.once('ready', done).once('close', done);
  await promise;
  clearTimeout(deadline);
  client.off('ready', done).off('close', done);
}

/** Returns true for an error reply of Redis, and false for a broken connection. */
export function isRefusal(error: unknown): boolean {
  return error instanceof Error && error.name === 'ReplyError';
}

/**
 * Returns the error's message without the command's arguments, which may be passwords. Redis repeats the arguments if it
 * does not know a command, for example because somebody has renamed CONFIG.
 */
export function safeMessage(error: unknown): string {
  const message = messageOf(error).split(/, with args beginning with/i, 1)[0] ?? '';
  return message === '' && error instanceof AggregateError ? error.errors.map(messageOf).join(', ') : message;
}
