/** The file in a backup that describes it (docs/backup.md#the-file). Older panels ignore it. */
import { z } from 'zod';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import { Fault } from '@proxpanel/contracts/fault';

export const MANIFEST_NAME = 'backup.json';
const FORMAT_VERSION = 1;

const versionSchema = z.object({ format_version: z.int().positive().default(1) });
const manifestSchema = versionSchema;
export type Manifest = z.infer<typeof manifestSchema>;

export function formatManifest(): string {
  const manifest: Manifest = { format_version: FORMAT_VERSION };
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

/**
 * @param path of the backup, for messages.
 * @param text null: the backup has no manifest, and is of version 1.
 * @throws Fault HOST_FAULT if the manifest is damaged or of a newer version.
 */
export function parseManifest(path: string, text: string | null): Manifest {
  const json = text === null ? {} : parseJson(text);
  const version = versionSchema.safeParse(json).data?.format_version;
  if (version !== undefined && version > FORMAT_VERSION) {
    throw new Fault(
      'HOST_FAULT',
      `A newer panel wrote ${path} (format ${String(version)}; this panel reads up to ${String(FORMAT_VERSION)}). ` +
        'Keep the file, update this server, and restore again.',
    );
  }
  const { data } = manifestSchema.safeParse(json);
  if (data === undefined) throw new Fault('HOST_FAULT', `${MANIFEST_NAME} in ${path} is damaged.`);
  return data;
}
