/** The panel's images. Admins change them; everybody may read them, because the sign-in page shows them. */
import type { Register } from '../http/endpoints/call.ts';
import { RawReply } from '../http/endpoints/raw-reply.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { kindOfPath, putImage, removeImage, type ImageDeps } from '@proxpanel/panel/branding';

const FOR_EVER = 'public, max-age=31536000, immutable';

export function registerUploadRoutes(register: Register, deps: ImageDeps): void {
  const { images } = deps;
  register('listUploads', async () => ({ uploads: [...((await images.list()) ?? [])] }));
  register('readUpload', async ({ params, query }) => {
    const found = await images.read(kindOfPath(params.kind));
    if (found === null) throw new Fault('NOT_FOUND', 'There is no such image.');
    const { upload, bytes } = found;
    // An address that contains the image's hash always gives the same image, so browsers may keep it for ever. Without
    // the hash, the image may change.
    const caching = query.v === upload.sha256 ? FOR_EVER : 'no-cache';
    return new RawReply({
      body: bytes,
      contentType: upload.media_type,
      headers: { ETag: `"${upload.sha256}"`, 'Cache-Control': caching, 'X-Content-Type-Options': 'nosniff' },
    });
  });
  register('putUpload', ({ user, params, body, mediaType }) =>
    putImage(deps, user, params.kind, { bytes: body, declaredType: mediaType }),
  );
  register('removeUpload', async ({ user, params }) => {
    await removeImage(deps, user, params.kind);
    return { ok: true };
  });
}
