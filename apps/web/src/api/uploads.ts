/** The panel's pictures. Everybody may read them, because the sign-in page shows them too. */
import type { Upload, UploadKind } from '@proxpanel/contracts/panel/uploads';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { addressOf, call, callWithFile } from './client.ts';
import { queryKeys } from './query-keys.ts';

/** Time-out for an upload. Long enough for 5 MB over a slow connection. */
const UPLOAD_MS = 120_000;

export function useUploads() {
  return useQuery({
    queryKey: queryKeys.uploads,
    queryFn: ({ signal }) => call('listUploads', { signal }),
    staleTime: 60_000,
  });
}

/** Returns the picture's address. It contains the picture's hash, so the browser may cache it for ever. */
export function pictureAddress(upload: Upload): string {
  return addressOf('readUpload', { params: { kind: upload.kind }, query: { v: upload.sha256 } });
}

/** Returns the picture of one kind. null: there is none, or the list is not loaded. */
export function usePicture(kind: UploadKind): Upload | null {
  return useUploads().data?.uploads.find((upload) => upload.kind === kind) ?? null;
}

function usePictureChange<Input, Reply>(change: (input: Input) => Promise<Reply>, onSuccess: () => void) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: change,
    onSuccess,
    onSettled: () => {
      void client.invalidateQueries({ queryKey: queryKeys.uploads });
    },
  });
}

export function usePutUpload(onSuccess: () => void) {
  return usePictureChange(
    ({ kind, file }: { kind: UploadKind; file: File }) =>
      callWithFile('putUpload', { params: { kind }, file, timeout_ms: UPLOAD_MS }),
    onSuccess,
  );
}

export function useRemoveUpload(onSuccess: () => void) {
  return usePictureChange((kind: UploadKind) => call('removeUpload', { params: { kind } }), onSuccess);
}
