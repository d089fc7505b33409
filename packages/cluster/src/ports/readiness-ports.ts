/** Measures what a takeover needs (docs/verdict.md#readiness). Each call uses connections of its own, changes no data, and may throw. */
import type { CertificateLife } from '@proxpanel/contracts/health/certificate-age';
import type { DatabaseDisk } from '@proxpanel/failover/health/disk-space';
import type { PostgresProbe, ProbeFailure, RedisProbe } from '@proxpanel/failover/health/readiness';

export type { PostgresNeeds } from '@proxpanel/failover/health/readiness';
export type { DatabaseDisk, PostgresProbe, ProbeFailure, RedisProbe };

export interface ArbiterProbePort {
  /** Throws ARBITER_AWAY if the arbiter is silent, and BLOCKED if it refuses. */
  tryWrite(clusterId: string): Promise<'writable' | 'full'>;
  /** All certificates in the chains of its endpoints. Empty: unknown, or no TLS. Never throws. */
  certificates(): Promise<CertificateLife[]>;
}

export type DiskAnswer = 'answered' | 'read_only';

export interface ReadinessPort {
  /** @param slotNames the slots that this server needs as main. */
  postgres(slotNames: readonly string[]): Promise<PostgresProbe | ProbeFailure>;
  redis(): Promise<RedisProbe>;
  stateDirectory(): Promise<'writable'>;
  /** Writes to this disk. Does not settle while the disk hangs. */
  disk(disk: DatabaseDisk): Promise<DiskAnswer>;
  /** null: there is no arbiter. */
  readonly arbiter: ArbiterProbePort | null;
}
