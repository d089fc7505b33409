/**
 * Stores this server's own copy of the revoked sessions in STATE_DIR/revocations.json (docs/architecture.md#nodejson,
 * docs/panel.md#sessions).
 */
import { z } from 'zod';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import type { KeptRevocation, RevocationFile } from '@proxpanel/panel/ports';
import { openListFile } from './list-file.ts';

/**
 * Maximum number of revocations in the file. The file is then about 1 MB large. Normally there are fewer, because
 * revocations are deleted when the session would have ended anyway. If there are more, some are left out of the file, but
 * PostgreSQL and Redis still have them.
 */
const KEPT = 10_000;

const entrySchema = z.object({ jti: z.string(), ends_at_ms: z.number(), stored: z.boolean() });

/**
 * Reads the file once. If the file cannot be understood, logs this and begins with an empty list, because PostgreSQL and
 * Redis have the same revocations.
 *
 * @throws Fault HOST_FAULT when the directory cannot be used.
 */
export async function openRevocationFile(parts: {
  readonly stateDir: string;
  readonly log: LogPort;
}): Promise<RevocationFile> {
  const file = await openListFile({ ...parts, name: 'revocations', entry: entrySchema });
  return {
    found: file.found.map(({ jti, ends_at_ms: endsAtMs, stored }) => ({ jti, endsAtMs, stored })),
    save: (all) => file.save(keptOf(all).map(({ jti, endsAtMs, stored }) => ({ jti, ends_at_ms: endsAtMs, stored }))),
  };
}

function keptOf(all: readonly KeptRevocation[]): readonly KeptRevocation[] {
  const worthFirst = (left: KeptRevocation, right: KeptRevocation) =>
    Number(left.stored) - Number(right.stored) || right.endsAtMs - left.endsAtMs;
  return all.length <= KEPT ? all : all.toSorted(worthFirst).slice(0, KEPT);
}
