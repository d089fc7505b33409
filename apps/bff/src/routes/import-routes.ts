/** The import of subscribers (docs/import.md#api). */
import { Readable } from 'node:stream';
import { Fault } from '@proxpanel/contracts/fault';
import type { ImportLine } from '@proxpanel/contracts/panel/subscriber-import';
import { importSubscribers, type ImportDeps } from '@proxpanel/panel/import/import-subscribers';
import { ownerOf } from '@proxpanel/panel/ownership';
import type { Register } from '../http/endpoints/call.ts';
import { StreamReply } from '../http/endpoints/raw-reply.ts';

/** Each holds a connection of the panel's pool. */
const MAX_RUNNING = 3;

interface RouteDeps extends ImportDeps {
  readonly takesWrites: () => boolean;
}

export function registerImportRoutes(register: Register, deps: RouteDeps): void {
  let running = 0;
  register('importSubscribers', async ({ user, body, query, signal }) => {
    if (running >= MAX_RUNNING) throw new Fault('BUSY', 'Other imports are running. Try again when they have ended.');
    running += 1;
    return streamLines((send) =>
      importSubscribers(deps, {
        options: query,
        actor: user.username,
        owner: ownerOf(user),
        read(offset, length) {
          requireCaller(signal);
          return body.read(offset, length);
        },
        onProgress(progress) {
          requireCaller(signal);
          // The read-only guard has only seen the start of this long request.
          if (!deps.takesWrites())
            throw new Fault('READ_ONLY', 'This server no longer takes writes. Nothing was saved.');
          send(progress);
        },
      }).finally(() => (running -= 1)),
    );
  });
}

function requireCaller(signal: AbortSignal): void {
  if (signal.aborted) throw new Fault('INVALID_REQUEST', 'The import was cancelled.');
}

/** The work never waits for the reader, so a slow one cannot keep the transaction open. */
function streamLines(work: (send: (line: ImportLine) => void) => Promise<ImportLine>): Promise<StreamReply> {
  return new Promise((resolve, reject) => {
    const chunks = new Readable({ objectMode: true, read: () => undefined });
    const headers = { 'X-Accel-Buffering': 'no' };
    let hasBegun = false;
    const send = (line: ImportLine): void => {
      hasBegun = true;
      chunks.push(`${JSON.stringify(line)}\n`);
      resolve(new StreamReply({ chunks, contentType: 'application/x-ndjson', headers }));
    };
    const end = (line: ImportLine): void => {
      send(line);
      chunks.push(null);
    };
    // The reader gets the error by iterating. Without a listener it would end the process once the reader has gone.
    chunks.on('error', reject);
    work(send).then(end, (error: unknown) => {
      if (hasBegun && error instanceof Fault)
        end({ type: 'fault', code: error.code, error: error.message, reasons: error.details.reasons?.slice() });
      else chunks.destroy(error as Error);
    });
  });
}
