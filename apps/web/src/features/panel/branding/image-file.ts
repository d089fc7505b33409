/** Checks a chosen file before the upload. The server also checks its content. */
import { t } from '@lingui/core/macro';
import { IMAGE_TYPES, UPLOAD_LIMIT_BYTES } from '@proxpanel/contracts/panel/uploads';
import { bytesText } from '../../../ui/format.ts';

export const acceptedTypes = IMAGE_TYPES.join(',');
export const limitsText = (): string => t`PNG, JPEG or WebP, at most ${{ size: bytesText(UPLOAD_LIMIT_BYTES) }}.`;

/** Returns why the page does not upload the file. null: it may be uploaded. */
export function refusalOf(file: Pick<File, 'type' | 'size'>): string | null {
  if (!IMAGE_TYPES.some((type) => type === file.type))
    return t`This image format is not supported. ${{ limits: limitsText() }}`;
  if (file.size > UPLOAD_LIMIT_BYTES)
    return t`This image has ${{ size: bytesText(file.size) }}. ${{ limits: limitsText() }}`;
  return file.size === 0 ? t`This file is empty.` : null;
}

/** Returns the file as a `data:` URL. The page's content security policy does not allow `blob:` URLs. */
export function previewOf(file: File): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => {
      resolve(typeof reader.result === 'string' ? reader.result : '');
    };
    reader.onerror = () => {
      reject(new Error(t`The file cannot be read.`));
    };
    reader.readAsDataURL(file);
  });
}
