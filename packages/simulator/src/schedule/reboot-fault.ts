/** Orderly shutdowns, and the admin's word that a server is off (docs/safety.md#shutdown, docs/safety.md#survivor). */

export type RebootFault =
  /** The machine stops its panel, then PostgreSQL, and stays off for so long. */
  | { readonly kind: 'shut_down'; readonly node: number; readonly forMs: number }
  /** The shutdown ends after the panel's stop. The panel starts again after this time. */
  | { readonly kind: 'shutdown_cancelled'; readonly node: number; readonly forMs: number }
  /** An admin looks at this server. If it is off, the admin confirms that on the others. */
  | { readonly kind: 'confirmed_off'; readonly node: number };

export function describeReboot({ kind }: RebootFault, server: string, time: string): string {
  if (kind === 'confirmed_off') return `an admin looks whether ${server} is off, to confirm it`;
  return kind === 'shut_down'
    ? `${server} is shut down${time}`
    : `${server} stops its panel for a shutdown${time}, and stays up`;
}
