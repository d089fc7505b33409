/** Reads a directory that has one record in each `<id>.json`, with the version of its format (docs/updating.md#stored-formats). */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { z } from 'zod';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { errorFields } from '@proxpanel/contracts/defect';
import { NewerFormatFault, refuseNewerFormat } from '@proxpanel/contracts/stored-format';

interface RecordKind<Content> {
  readonly schema: z.ZodType<Content>;
  readonly format: number;
  /** Its name in the log. */
  readonly what: string;
}

interface RecordFiles<Content> {
  readonly records: readonly Content[];
  /** Call it before a write. Throws if a newer panel wrote the record with this id. */
  readonly refuseIfNewer: (id: string) => void;
}

/** A file that is damaged or newer is logged and skipped: it must not keep the panel from starting. */
export async function readRecordFiles<Content>(
  directory: string,
  { schema, format, what }: RecordKind<Content>,
  log: LogPort,
): Promise<RecordFiles<Content>> {
  const records: Content[] = [];
  const newer = new Map<string, NewerFormatFault>();
  for (const name of await readdir(directory)) {
    if (!/^[\w-]+\.json$/.test(name)) continue;
    const file = join(directory, name);
    try {
      const content: unknown = JSON.parse(await readFile(file, 'utf8'));
      refuseNewerFormat(file, content, format);
      records.push(schema.parse(content));
    } catch (error) {
      if (error instanceof NewerFormatFault) newer.set(name, error);
      log.warn({ file, ...errorFields(error) }, `reading ${what} failed; skipping it`);
    }
  }
  const refuseIfNewer = (id: string): void => {
    const refusal = newer.get(`${id}.json`);
    if (refusal !== undefined) throw refusal;
  };
  return { records, refuseIfNewer };
}
