import type { EqualMutant } from './equal/equal-mutant.ts';
import { EQUAL_IN_ARBITER } from './equal/arbiter.ts';
import { EQUAL_IN_FAILOVER_NULLS } from './equal/failover-nulls.ts';
import { EQUAL_IN_FAILOVER_REASONS } from './equal/failover-reasons.ts';
import { EQUAL_IN_FAILOVER_ROWS } from './equal/failover-rows.ts';
import { EQUAL_IN_FAILOVER_RULES } from './equal/failover-rules.ts';
import { EQUAL_IN_HEARTBEAT } from './equal/heartbeat.ts';
import { EQUAL_IN_LEASE } from './equal/lease.ts';
import { EQUAL_IN_OPERATIONS } from './equal/operations.ts';
import { EQUAL_IN_PEER } from './equal/peer.ts';
import { EQUAL_IN_PEERS } from './equal/peers.ts';
import { EQUAL_IN_PROMOTION } from './equal/promotion.ts';
import { EQUAL_IN_REPLICATION } from './equal/replication.ts';
import { EQUAL_IN_SHUTTING } from './equal/shutting.ts';
import { EQUAL_IN_SWITCHOVER } from './equal/switchover.ts';
import { EQUAL_IN_TICK } from './equal/tick.ts';

export const EQUAL_MUTANTS: readonly EqualMutant[] = [
  ...EQUAL_IN_ARBITER,
  ...EQUAL_IN_FAILOVER_NULLS,
  ...EQUAL_IN_FAILOVER_REASONS,
  ...EQUAL_IN_FAILOVER_ROWS,
  ...EQUAL_IN_FAILOVER_RULES,
  ...EQUAL_IN_HEARTBEAT,
  ...EQUAL_IN_LEASE,
  ...EQUAL_IN_OPERATIONS,
  ...EQUAL_IN_PEER,
  ...EQUAL_IN_PEERS,
  ...EQUAL_IN_PROMOTION,
  ...EQUAL_IN_REPLICATION,
  ...EQUAL_IN_SHUTTING,
  ...EQUAL_IN_SWITCHOVER,
  ...EQUAL_IN_TICK,
];
