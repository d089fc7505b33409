/** A value for every setting that no first set-up gives. The type fails until a new setting has one. */
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';

/** Without `tls`, which is on after a first set-up and after every restore. */
export function changedSettings(witness: string): Omit<ClusterSettings, 'tls'> {
  return {
    heartbeat_interval_ms: 29_000,
    probe_interval_ms: 28_000,
    late_after_ms: 61_000,
    offline_after_ms: 119_000,
    failover_after_ms: 118_000,
    auto_failover: false,
    isolation_checks: false,
    witness_addresses: [witness],
    db_down_after_ms: 4_000,
    durability: 'sync',
    auto_rejoin: 'off',
    keep_old_data: true,
    hand_over_on_shutdown: false,
    skip_invoice_numbers: false,
    forward_writes: true,
    setup_declined: ['https'],
    max_failover_lag_bytes: 'no_limit',
    max_failover_lag_seconds: 45,
    self_promote_after_ms: 600_000,
  };
}
