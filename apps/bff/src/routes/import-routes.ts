/** The import of subscribers (docs/import.md#api). */
import { Readable } from 'node:stream';
import { Fault } from '@proxpanel/contracts/fault';
import type { ImportLine } from '@proxpanel/contracts/panel/subscriber-import';
import { importSubscribers, type ImportDeps } from '@proxpanel/panel/import/import-subscribers';
import type { LargeWork } from '@proxpanel/panel/mass-changes/large-work';
import { ownerOf } from '@proxpanel/panel/ownership';
import { hasRight } from '@proxpanel/contracts/accounts/rights';
import type { Register } from '../http/endpoints/call.ts';
import { StreamReply } from '../http/endpoints/raw-reply.ts';

export function registerImportRoutes(register: Register, deps: ImportDeps & { readonly largeWork: LargeWork }): void {
  register('importSubscribers', ({ user, body, query, signal }) =>
    streamLines((send) =>
      deps.largeWork.run(user.username, (requireWrites) =>
        importSubscribers(deps, {
          options: query,
          actor: user.username,
          owner: ownerOf(user),
          mayOmitService: hasRight(user, 'omitService'),
          read(offset, length) {
            requireCaller(signal);
            return body.read(offset, length);
          },
          onProgress(progress) {
            requireCaller(signal);
            requireWrites();
            send(progress);
          },
        }),
      ),
    ),
  );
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
