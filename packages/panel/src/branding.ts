/** Stores or removes an image for an admin. Each change also writes a row of the audit log. */
import { hash } from 'node:crypto';
import type { User } from '@proxpanel/contracts/accounts/auth';
import { uploadKindSchema, type Upload, type UploadKind } from '@proxpanel/contracts/panel/uploads';
import { Fault } from '@proxpanel/contracts/fault';
import { checkImage } from './images/check-image.ts';
import type { AuditTrail, ImageStore } from './ports.ts';
import { writeWithReply } from './keyed-writes.ts';

export interface ImageDeps {
  readonly images: ImageStore;
  readonly audit: AuditTrail;
  readonly nowMs: () => number;
}

export interface SentImage {
  readonly bytes: Uint8Array;
  readonly declaredType: string | null;
}

/**
 * Stores an image, or replaces the one of the same kind.
 *
 * @throws Fault NOT_FOUND if `kindText` is not a known kind of image; those of `checkImage`; HOST_FAULT; READ_ONLY; DATABASE_DOWN.
 */
export async function putImage(deps: ImageDeps, user: User, kindText: string, sent: SentImage): Promise<Upload> {
  const kind = kindOfPath(kindText);
  const upload: Upload = {
    kind,
    media_type: await checkImage(sent.bytes, sent.declaredType),
    size_bytes: sent.bytes.length,
    sha256: hash('sha256', sent.bytes),
    uploaded_at: new Date(deps.nowMs()).toISOString(),
  };
  const next = { upload, bytes: Buffer.from(sent.bytes) };
  const write = () =>
    deps.images.change(kind, next, (before, switchOver) => {
      const changes = { sha256: [before?.sha256 ?? null, upload.sha256], size_bytes: [null, upload.size_bytes] };
      const act = { actor: user.username, action: 'upload', entity: 'picture', entityId: kind, changes };
      return deps.audit.around(act, switchOver);
    });
  return writeWithReply(write, () => upload);
}

/** Removes an image. Faults: NOT_FOUND, HOST_FAULT, READ_ONLY, DATABASE_DOWN. */
export async function removeImage(
  deps: Pick<ImageDeps, 'images' | 'audit'>,
  user: User,
  kindText: string,
): Promise<void> {
  const kind = kindOfPath(kindText);
  await deps.images.change(kind, null, (before, switchOver) => {
    if (before === null) throw new Fault('NOT_FOUND', 'There is no such image.');
    const changes = { sha256: [before.sha256, null] };
    const act = { actor: user.username, action: 'remove', entity: 'picture', entityId: kind, changes };
    return deps.audit.around(act, switchOver);
  });
}

/**
 * Checks the kind of image in a request's URL. Accepts only the known kinds, such as `logo`, because the kind becomes part
 * of a file name.
 *
 * @throws Fault NOT_FOUND.
 */
export function kindOfPath(text: string): UploadKind {
  const kind = uploadKindSchema.safeParse(text);
  if (!kind.success) throw new Fault('NOT_FOUND', 'There is no such kind of image.');
  return kind.data;
}
