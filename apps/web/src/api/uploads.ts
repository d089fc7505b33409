/** The panel's images. Everybody may read them, because the sign-in page shows them too. */
import type { Upload, UploadKind } from '@proxpanel/contracts/panel/uploads';
import { addressOf, callWithFile } from './client.ts';
import { queryKeys } from './query-keys.ts';
import { useChange } from './use-api-action.ts';
import { useApiQuery } from './use-api-query.ts';

/** Time-out for an upload. Long enough for 5 MB over a slow connection, and the wait for a secondary. */
const UPLOAD_MS = 180_000;

/** Returns the image's address. It contains the image's hash, so the browser may cache it for ever. */
export function imageAddress(upload: Upload): string {
  return addressOf('readUpload', { params: { kind: upload.kind }, query: { v: upload.sha256 } });
}

/** Returns the image of one kind. null: there is none, or the list is not loaded. */
export function useImage(kind: UploadKind): Upload | null {
  return useApiQuery('listUploads').data?.uploads.find((upload) => upload.kind === kind) ?? null;
}

export function usePutUpload(onSuccess: () => void) {
  return useChange(
    queryKeys.uploads,
    ({ kind, file }: { kind: UploadKind; file: File }) =>
      callWithFile('putUpload', { params: { kind }, file, timeout_ms: UPLOAD_MS }),
    onSuccess,
  );
}
