/** The files in FreeRADIUS' directory: how they are merged with hand edits, replaced and rolled back. */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { mergeServiceFile } from '@proxpanel/adapters/radius/merge-service-file';
import type { ConfigurationFile } from '@proxpanel/adapters/radius/radius-settings';
import {
  findOriginal,
  readLayout,
  releasedTexts,
  type RadiusLayout,
} from '@proxpanel/adapters/radius/recognise-configuration';
import { readConfiguration, writeConfiguration, type Account } from '@proxpanel/adapters/host/account-files';
import { mergeTexts } from '@proxpanel/adapters/radius/setup/merge-texts';

const SERVICE_FILE = 'pg_service.conf';
/** The texts as they were generated, without hand edits. */
const ORIGINALS = 'generated.json';
/** The texts before a change. It exists until FreeRADIUS has accepted the change. */
const PREVIOUS = 'previous.json';

/** By file name; null: there was no such file. The service file is never among them, so they hold no secret of ours. */
const textsSchema = z.record(z.string().regex(/^\w[\w.-]*$/), z.string().nullable());

export interface ConfigurationDirectory {
  readonly path: string;
  readonly owner: Account | null;
}

export interface Merge {
  /** All that is to be written. A file with a conflict has the generated text, and NAME.edited has the present one. */
  readonly files: readonly ConfigurationFile[];
  readonly conflicts: readonly string[];
  /** False: FreeRADIUS would read the same as now. */
  readonly needsReload: boolean;
}

/** Returns null if the directory has no configuration of ours. */
export async function readPresentLayout(path: string): Promise<RadiusLayout | null> {
  const servers = await readConfiguration(path, 'servers.conf');
  return servers === null ? null : readLayout(path, (await readConfiguration(path, 'radiusd.conf')) ?? '', servers);
}

/** Returns its name if it has changed. FreeRADIUS reads it for each new connection, so it needs no restart. */
export async function writeServiceFile(
  { path, owner }: ConfigurationDirectory,
  generated: readonly ConfigurationFile[],
): Promise<string[]> {
  const present = (await readConfiguration(path, SERVICE_FILE)) ?? '';
  const files = generated.filter(({ name }) => name === SERVICE_FILE);
  return writeConfiguration(
    path,
    files.map(({ name, text }) => ({ name, text: mergeServiceFile(present, text) })),
    owner,
  );
}

/** Carries the hand edits over to the generated files, except the service file. Writes nothing. */
export async function mergeEdits(path: string, generated: readonly ConfigurationFile[]): Promise<Merge> {
  const recorded = await readTexts(path, ORIGINALS);
  const layout = await readPresentLayout(path);
  const originals: Record<string, string> = {};
  const files: ConfigurationFile[] = [];
  const conflicts: string[] = [];
  let needsReload = false;
  for (const { name, text: next } of generated.filter((file) => file.name !== SERVICE_FILE)) {
    const present = await readConfiguration(path, name);
    const edited = present?.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n') ?? next;
    const released = layout === null ? [] : releasedTexts(name, layout);
    const original = findOriginal(edited, recorded?.[name] ?? undefined, released) ?? '';
    const merged = await mergeTexts({ edited, original, next });
    if (merged === null) {
      conflicts.push(name);
      files.push({ name: `${name}.edited`, text: edited });
    }
    needsReload ||= present === null || merged !== edited;
    files.push({ name, text: merged ?? next });
    originals[name] = next;
  }
  return { files: [...files, { name: ORIGINALS, text: JSON.stringify(originals) }], conflicts, needsReload };
}

/** Saves what `rollBack` needs to roll back the writing of these files. */
export async function beginChange(
  { path, owner }: ConfigurationDirectory,
  files: readonly ConfigurationFile[],
): Promise<void> {
  const texts: Record<string, string | null> = {};
  for (const { name } of files) texts[name] = await readConfiguration(path, name);
  await writeConfiguration(path, [{ name: PREVIOUS, text: JSON.stringify(texts) }], owner);
}

export function endChange({ path }: ConfigurationDirectory): Promise<void> {
  return rm(join(path, PREVIOUS), { force: true });
}

/** Rolls back a change that has not ended, if there is one. */
export async function rollBack(directory: ConfigurationDirectory): Promise<void> {
  const { path, owner } = directory;
  for (const [name, text] of Object.entries((await readTexts(path, PREVIOUS)) ?? {})) {
    if (text === null) await rm(join(path, name), { force: true });
    else await writeConfiguration(path, [{ name, text }], owner);
  }
  await endChange(directory);
}

async function readTexts(path: string, name: string): Promise<z.infer<typeof textsSchema> | null> {
  const text = await readConfiguration(path, name);
  try {
    return text === null ? null : textsSchema.parse(JSON.parse(text));
  } catch (error) {
    throw new Fault('HOST_FAULT', `${join(path, name)} is damaged. Delete it, and try again.`, { cause: error });
  }
}
