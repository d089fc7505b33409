/** Stores or removes a picture for an admin. Each change also writes a row of the audit log. */
import { hash } from 'node:crypto';
import type { User } from '@proxpanel/contracts/accounts/auth';
import { IMAGE_TYPES, uploadKindSchema, type Upload, type UploadKind } from '@proxpanel/contracts/panel/uploads';
import { fileTypeFromBuffer } from 'file-type';
import { imageSize } from 'image-size';
import { Fault } from '@proxpanel/contracts/fault';
import type { AuditTrail, PictureStore } from './ports.ts';
import { writeWithReply } from './keyed-writes.ts';

/** In pixels. Most photos are smaller. A browser needs at most 256 MB to show such a picture. */
const LONGEST_SIDE = 8_000;

export interface PictureDeps {
  readonly pictures: PictureStore;
  readonly audit: AuditTrail;
  readonly nowMs: () => number;
}

export interface SentPicture {
  readonly bytes: Uint8Array;
  readonly declaredType: string | null;
}

/**
 * Stores a picture, or replaces the one of the same kind.
 *
 * @throws Fault NOT_FOUND if `kindText` is not a known kind of picture; NOT_AN_IMAGE; HOST_FAULT; READ_ONLY; DATABASE_DOWN.
 */
export async function putPicture(deps: PictureDeps, user: User, kindText: string, sent: SentPicture): Promise<Upload> {
  const kind = kindOfPath(kindText);
  const upload: Upload = {
    kind,
    media_type: await imageTypeOf(sent.bytes, sent.declaredType),
    size_bytes: sent.bytes.length,
    sha256: hash('sha256', sent.bytes),
    uploaded_at: new Date(deps.nowMs()).toISOString(),
  };
  const next = { upload, bytes: Buffer.from(sent.bytes) };
  const write = () =>
    deps.pictures.change(kind, next, (before, switchOver) => {
      const changes = { sha256: [before?.sha256 ?? null, upload.sha256], size_bytes: [null, upload.size_bytes] };
      const act = { actor: user.username, action: 'upload', entity: 'picture', entityId: kind, changes };
      return deps.audit.around(act, switchOver);
    });
  return writeWithReply(write, () => upload);
}

/** Removes a picture. Faults: NOT_FOUND, HOST_FAULT, READ_ONLY, DATABASE_DOWN. */
export async function removePicture(
  deps: Pick<PictureDeps, 'pictures' | 'audit'>,
  user: User,
  kindText: string,
): Promise<void> {
  const kind = kindOfPath(kindText);
  await deps.pictures.change(kind, null, (before, switchOver) => {
    if (before === null) throw new Fault('NOT_FOUND', 'There is no such picture.');
    const changes = { sha256: [before.sha256, null] };
    const act = { actor: user.username, action: 'remove', entity: 'picture', entityId: kind, changes };
    return deps.audit.around(act, switchOver);
  });
}

/**
 * Checks the kind of picture in a request's URL. Accepts only the known kinds, such as `logo`, because the kind becomes part
 * of a file name.
 *
 * @throws Fault NOT_FOUND.
 */
export function kindOfPath(text: string): UploadKind {
  const kind = uploadKindSchema.safeParse(text);
  if (!kind.success) throw new Fault('NOT_FOUND', 'There is no such kind of picture.');
  return kind.data;
}

/**
 * Returns the picture's type. Reads it from the beginning of the content, never from a name. Does not decode the picture.
 *
 * @throws Fault NOT_AN_IMAGE when the type is not accepted, or is not the declared one, or the picture has too many pixels.
 */
async function imageTypeOf(bytes: Uint8Array, declaredType: string | null): Promise<Upload['media_type']> {
  const found = await fileTypeFromBuffer(bytes);
  const type = IMAGE_TYPES.find((candidate) => candidate === found?.mime);
  if (type === undefined) throw new Fault('NOT_AN_IMAGE', 'The file is no PNG, JPEG or WebP picture.');
  if (type !== declaredType) {
    const said = declaredType ?? 'nothing';
    throw new Fault('NOT_AN_IMAGE', `The file was sent as ${said}, and its content is ${type}.`);
  }
  assertSmall(bytes);
  return type;
}

/**
 * Refuses a small file that becomes gigabytes when a browser decodes it. Everybody who opens the sign-in page would have to do
 * that.
 */
function assertSmall(bytes: Uint8Array): void {
  const { width, height } = sizeOf(bytes);
  if (width > 0 && height > 0 && Math.max(width, height) <= LONGEST_SIDE) return;
  const longest = String(LONGEST_SIDE);
  throw new Fault('NOT_AN_IMAGE', `The picture may have at most ${longest} × ${longest} pixels.`);
}

function sizeOf(bytes: Uint8Array): { readonly width: number; readonly height: number } {
  try {
    return imageSize(bytes);
  } catch (error) {
    throw new Fault('NOT_AN_IMAGE', 'The file is damaged: it does not say how large the picture is.', { cause: error });
  }
}
