/**
 * What the code in `switchover/` uses, and what it keeps in memory. The state of the running change is in `memory.handover`.
 */
import type { BootMs } from '../ports/clocks.ts';
import type { PromotionContext } from '../promotion/context.ts';

export interface SwitchoverMemory {
  /**
   * When main last tried without success to give its role away (boot clock, ms). Main tries this when its database is dead.
   */
  handOverFailedMs: BootMs;
}

// Equivalent mutant (BlockStatement 1): The time since an undefined moment is NaN, which is not below the pause either.
export function createSwitchoverMemory(): SwitchoverMemory {
  return { handOverFailedMs: -Infinity };
}

export interface SwitchoverContext extends PromotionContext {
  readonly memory: PromotionContext['memory'] & SwitchoverMemory;
}
