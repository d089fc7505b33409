/** Passes everything between two connections, in both directions, until one of them ends. */
import type { Duplex } from 'node:stream';

/** `onEnd` is called once, with the error that ended them, if there was one. */
export function joinStreams(one: Duplex, other: Duplex, onEnd: (error: Error | undefined) => void = () => undefined) {
  let hasEnded = false;
  const end = (error?: Error): void => {
    if (!hasEnded) onEnd(error);
    hasEnded = true;
    one.destroy();
    other.destroy();
  };
  for (const each of [one, other]) each.on('error', end).once('close', () => end());
  one.pipe(other).pipe(one);
}
