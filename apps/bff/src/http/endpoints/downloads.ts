/** Applies the limits of downloads to each streamed reply that is a file (docs/api.md#errors). */
import type { Response } from 'express';
import { createDownloadTurns } from './download-turns.ts';
import { StreamReply } from './raw-reply.ts';

const MAX_STALL_MS = 60_000;

/** @throws Fault BUSY. */
export type LimitDownload = (reply: StreamReply, username: string, response: Response) => StreamReply;

export function createDownloadLimits(): LimitDownload {
  const takeTurns = createDownloadTurns();
  const signals = new WeakMap<Response, AbortSignal>();
  return (reply, username, response) => {
    const { chunks, contentType, headers } = reply;
    if (headers['Content-Disposition'] === undefined) return reply;
    const closed = signals.getOrInsertComputed(response, watch);
    return new StreamReply({ chunks: takeTurns(chunks, username, closed), contentType, headers });
  };
}

/** Closes the connection of a reader who stops reading. Returns a signal that aborts when the reply has ended. */
function watch(response: Response): AbortSignal {
  if (response.closed) return AbortSignal.abort();
  const controller = new AbortController();
  // A streamed reply already has as many listeners as Node allows without a warning.
  response.setMaxListeners(response.getMaxListeners() + 1);
  response.once('close', () => controller.abort());
  response.setTimeout(MAX_STALL_MS, () => {
    // With nothing left to send, it is the reader who waits for this server.
    if (response.writableLength > 0) response.destroy();
  });
  return controller.signal;
}
