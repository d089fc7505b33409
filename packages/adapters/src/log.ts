/** The only logger: JSON lines on standard output, without secrets. */
import { pino, type DestinationStream, type LevelWithSilent, type Logger } from 'pino';

/** A second protection: the request serializer logs no header at all, but another log line might contain a header. */
const SECRET_PATHS = [
  'authorization',
  'cookie',
  'x-cluster-token',
  'x-cluster-reply',
  'set-cookie',
  'password',
].flatMap((name) => [`["${name}"]`, `*["${name}"]`, `*.headers["${name}"]`]);

export interface DescribedError {
  readonly type: string;
  readonly message: string;
  readonly code?: string;
  readonly stack?: string;
  readonly cause?: DescribedError;
}

/**
 * Returns an error as the log shows it: its type, message, code, stack and causes. Other properties are left out on purpose.
 * A Redis error holds the whole command, also AUTH with its password, and a URL error holds the URL.
 */
export function describeError(error: unknown, depth = 0): DescribedError {
  if (!(error instanceof Error)) return { type: typeof error, message: String(error) };
  const code: unknown = 'code' in error ? error.code : undefined;
  return {
    type: error.name,
    message: error.message,
    ...(typeof code === 'string' ? { code } : {}),
    ...(error.stack === undefined ? {} : { stack: error.stack }),
    ...(error.cause === undefined || depth >= 3 ? {} : { cause: describeError(error.cause, depth + 1) }),
  };
}

/** How many bytes of log may wait in memory while the disk accepts no more. Further lines are lost. */
const WAITING_BYTES = 1_024 * 1_024;

/**
 * Returns a destination for a logger: standard output, or another descriptor. On a full disk lines are lost, and nothing
 * else fails. Without the listener an error would end the process, and only this process can give main's role to another
 * server.
 */
export function logDestination(descriptor = 1): ReturnType<typeof pino.destination> {
  const destination = pino.destination({ dest: descriptor, sync: false, maxLength: WAITING_BYTES });
  let isFailing = false;
  destination.on('error', () => (isFailing = true)).on('write', () => (isFailing = false));
  // The last flush, at the exit, would repeat its write for as long as the disk is full.
  const flushSync = destination.flushSync.bind(destination);
  destination.flushSync = () => (isFailing ? undefined : flushSync());
  return destination;
}

export function createLogger(level: LevelWithSilent, destination: DestinationStream = logDestination()): Logger {
  const options = {
    level,
    base: null,
    // eslint-disable-next-line proxpanel/no-restricted-syntax -- a log line has the time at which it is written, so it needs no clock from its caller
    timestamp: () => `,"time":"${new Date().toISOString()}"`,
    formatters: { level: (label: string) => ({ level: label }) },
    redact: { paths: SECRET_PATHS, censor: '[hidden]' },
    serializers: { err: (error: unknown) => describeError(error), error: (error: unknown) => describeError(error) },
  };
  return pino(options, destination);
}
