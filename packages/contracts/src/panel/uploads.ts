/**
 * The two images that admins can upload (docs/panel.md#images). A secondary copies the list and the images from main.
 */
import { z } from 'zod';
import { timestampSchema } from '../primitives.ts';

export const uploadKindSchema = z.enum(['logo', 'login_background']);
export type UploadKind = z.infer<typeof uploadKindSchema>;

export const UPLOAD_LIMIT_BYTES = 5 * 1024 * 1024;
/** SVG is not allowed, because an SVG file can contain scripts. */
export const IMAGE_TYPES = ['image/png', 'image/jpeg', 'image/webp'] as const;

export const sha256Schema = z.string().regex(/^[0-9a-f]{64}$/);

export const uploadSchema = z.object({
  kind: uploadKindSchema,
  media_type: z.enum(IMAGE_TYPES),
  size_bytes: z.int().positive().max(UPLOAD_LIMIT_BYTES),
  sha256: sha256Schema,
  uploaded_at: timestampSchema,
});
export type Upload = z.infer<typeof uploadSchema>;

/** At most one image of each kind. The list contains no file names or paths: each server chooses its own. */
export const uploadsSchema = z
  .array(uploadSchema)
  .max(uploadKindSchema.options.length)
  .refine((uploads) => new Set(uploads.map(({ kind }) => kind)).size === uploads.length, 'One image of each kind.');
export const uploadListReplySchema = z.object({ uploads: uploadsSchema });

/** `v`: the SHA-256 of the image that the caller expects. If it matches, the browser may cache the reply for ever. */
export const readUploadQuerySchema = z.object({ v: z.string().max(64).optional() });

export const uploadManifestReplySchema = z.object({
  /** null: this server never had a list. Other servers must then keep their images. */
  uploads: uploadsSchema.nullable(),
});

/**
 * The size is small, because one chunk must arrive within the time-out even on a slow link. It also keeps a signed reply
 * under 1 MB.
 */
export const UPLOAD_CHUNK_BYTES = 256 * 1024;
export const uploadChunkQuerySchema = z.object({
  offset: z.coerce.number().int().nonnegative().max(UPLOAD_LIMIT_BYTES).default(0),
});
export const uploadChunkReplySchema = z.object({
  sha256: sha256Schema,
  /** Start of this chunk in the file. The reply repeats it, because the reply is signed and the query is not. */
  offset: z.int().nonnegative(),
  size_bytes: z.int().positive().max(UPLOAD_LIMIT_BYTES),
  chunk_base64: z.base64().max(Math.ceil(UPLOAD_CHUNK_BYTES / 3) * 4),
});
