/** The refusal of data that a newer panel has stored (docs/updating.md#stored-formats). */
import { z } from 'zod';
import { Fault } from './fault.ts';

export class NewerFormatFault extends Fault {
  /** @param what a path, or a name for the data. */
  constructor(what: string, found: number, known: number) {
    const versions = `it has format ${String(found)}, and this version reads up to format ${String(known)}`;
    const remedy = 'It was left as it is. Keep it, and install the newer version on this server.';
    super('HOST_FAULT', `A newer panel wrote ${what}: ${versions}. ${remedy}`);
  }
}

/**
 * Call it before the file's schema, which would take a newer file for a damaged one.
 *
 * @param content the parsed JSON. `field` names its version.
 * @throws NewerFormatFault
 */
export function refuseNewerFormat(what: string, content: unknown, known: number, field = 'format'): void {
  const found = z.object({ [field]: z.number() }).safeParse(content).data?.[field];
  if (found !== undefined && found > known) throw new NewerFormatFault(what, found, known);
}
