/** The file in a backup that describes it (docs/backup.md#the-file). Older panels ignore it. */
import { z } from 'zod';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import { Fault } from '@proxpanel/contracts/fault';
import { refuseNewerFormat } from '@proxpanel/contracts/stored-format';

export const MANIFEST_NAME = 'backup.json';
const FORMAT_VERSION = 1;

const manifestSchema = z.object({
  format_version: z.literal(FORMAT_VERSION).default(FORMAT_VERSION),
  /** The locales of the panel's database. Empty: not known. */
  locales: z.array(z.string()).default([]),
  /** The names of the server's hooks, which a backup does not contain. */
  hooks: z.array(z.string()).default([]),
});
export type Manifest = z.infer<typeof manifestSchema>;

export function formatManifest(locales: string[], hooks: string[]): string {
  const manifest: Manifest = { format_version: FORMAT_VERSION, locales, hooks };
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

/**
 * @param path of the backup, for messages.
 * @param text null: the backup has no manifest, and is of version 1.
 * @throws Fault HOST_FAULT if the manifest is damaged or of a newer version.
 */
export function parseManifest(path: string, text: string | null): Manifest {
  const json = text === null ? {} : parseJson(text);
  refuseNewerFormat(path, json, FORMAT_VERSION, 'format_version');
  const { data } = manifestSchema.safeParse(json);
  if (data === undefined) throw new Fault('HOST_FAULT', `${MANIFEST_NAME} in ${path} is damaged.`);
  return data;
}
