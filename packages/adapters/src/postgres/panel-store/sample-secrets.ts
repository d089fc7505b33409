/** Reads some of the encrypted values of each kind, to try a key on them. */
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabasePool } from '../connections/pool.ts';

const SEALED = {
  nas_devices: 'secret_sealed',
  subscribers: 'password_sealed',
  users: "decode(second_factor ->> 'secret_sealed', 'base64')",
} as const;

/** Takes the oldest and the newest rows, because the key may have changed between them. Faults: DATABASE_DOWN. */
export async function sampleSecrets(pool: DatabasePool): Promise<Buffer[]> {
  const samples: Buffer[] = [];
  for (const [table, value] of Object.entries(SEALED)) {
    const sorted = `SELECT ${value} AS sealed FROM public.${table} WHERE ${value} IS NOT NULL ORDER BY id`;
    try {
      const rows = await pool.query<{ sealed: Buffer }>(`(${sorted} LIMIT 50) UNION (${sorted} DESC LIMIT 50)`);
      samples.push(...rows.map(({ sealed }) => sealed));
    } catch (error) {
      // A new or an old database lacks the table or the column.
      if (!(error instanceof Fault) || error.code !== 'VERSION_MISMATCH') throw error;
    }
  }
  return samples;
}
