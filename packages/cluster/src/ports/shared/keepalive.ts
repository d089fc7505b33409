/**
 * After this silence, the kernel checks whether the other end of a lasting connection is still there. Its own default is two hours
 * (docs/safety.md#dead-connections).
 */
export const KEEPALIVE_IDLE_MS = 10_000;
