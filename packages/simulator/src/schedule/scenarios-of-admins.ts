/** Scenarios in which an admin presses a button after something has been wrong for a while. */
import { at, cut, LONG_MS, type Scenario } from './scenario.ts';
import type { Random } from './random.ts';

/** Main's archiver hangs. If it has hung for long, a planned change is refused. Otherwise the stop of PostgreSQL waits for it. */
function archiverHangs(random: Random): Scenario {
  const startMs = random.between(1_500, 3_000);
  const changeMs = startMs + random.between(0, 25_000);
  return {
    config: { canStart: true },
    settings: {},
    faults: [
      at(startMs, { kind: 'archiver_hangs', node: 1, forMs: LONG_MS }),
      at(changeMs, { kind: 'switchover', to: 2 }),
    ],
    lengthMs: startMs + 38_000,
  };
}

/** Without an arbiter, commits wait for a standby that is away. An admin lets them go on. */
function standbyIsLost(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  // Main notices the loss after 10 s. Until then it refuses.
  const pressedMs = startMs + random.between(9_000, 16_000);
  return {
    config: { hasArbiter: false, nodes: 2 },
    settings: { durability: 'sync', auto_failover: random.chance(0.5) },
    faults: [
      random.chance(0.5) ? cut(startMs, 1, 2, LONG_MS) : at(startMs, { kind: 'power_cut', node: 2, forMs: LONG_MS }),
      at(pressedMs, { kind: 'pressed', button: 'allow_async' }),
    ],
    lengthMs: pressedMs + 6_000,
  };
}

/** An admin promotes a server that has missed a new secret. Main's disk hangs when the links work again. */
function secretIsMissed(random: Random): Scenario {
  const startMs = random.between(2_000, 4_000);
  const healMs = startMs + random.between(27_000, 30_000);
  const again = random.chance(0.5) ? [at(healMs - 400, { kind: 'pressed', button: 'rotate_secret' })] : [];
  const firstMs = healMs - random.between(1_500, 3_000);
  return {
    config: { hasArbiter: false, nodes: 3 },
    settings: { durability: 'async', auto_failover: false },
    faults: [
      ...[cut(startMs, 1, 2, firstMs - startMs), cut(startMs, 1, 3, healMs - startMs), cut(startMs, 2, 3, LONG_MS)],
      at(startMs + 200, { kind: 'chosen', node: 3 }),
      at(startMs + 300, { kind: 'pressed', button: 'rotate_secret' }),
      at(firstMs + random.between(-500, 1_000), { kind: 'disk_hangs', node: 1, forMs: LONG_MS }),
      ...again,
    ],
    lengthMs: healMs + 14_000,
  };
}

/**
 * Main removes a server that does not hear of its removal. When main's lease ends, the removed server can still reach the
 * arbiter.
 */
function removedUnheard(random: Random): Scenario {
  const startMs = random.between(3_500, 6_000);
  return {
    config: { hasArbiter: true, nodes: 3 },
    settings: { max_failover_lag_bytes: 'no_limit', durability: 'async' },
    faults: [
      cut(startMs, 1, 3, LONG_MS),
      cut(startMs, 2, 3, LONG_MS),
      at(startMs + 500, { kind: 'removed', node: 3 }),
      cut(startMs + random.between(1_000, 3_000), 0, 1, LONG_MS),
    ],
    lengthMs: startMs + 14_000,
  };
}

/** Main is dead. An admin promotes one secondary while the other one takes over by itself. */
function chosenDuringFailover(random: Random): Scenario {
  const startMs = random.between(4_000, 6_000);
  return {
    config: { nodes: 3 },
    settings: { auto_failover: true },
    faults: [
      at(startMs, { kind: 'power_cut', node: 1, forMs: LONG_MS }),
      at(startMs + random.between(0, 8_000), { kind: 'chosen', node: 3 }),
    ],
    lengthMs: startMs + 30_000,
  };
}

export const SCENARIOS_OF_ADMINS = {
  chosenDuringFailover,
  removedUnheard,
  archiverHangs,
  standbyIsLost,
  secretIsMissed,
} as const;
