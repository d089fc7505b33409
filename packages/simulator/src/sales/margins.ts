/** How much later than the world a panel may notice something. */
import type { World } from '../world/world.ts';

/** The facts are sampled once in each round of traffic, and clocks drift. */
export const SAMPLING_MS = 100;

/** Returns how long a panel may need to act on a fact: some of its pauses, each of which ends late, and some calls. */
export function reactionMs({ config }: World): number {
  return 700 + 4 * config.wakesLateMs;
}

/** The panel looks once a second, and needs one look to set a mark and one to see it reached. */
export function catchUpMs(world: World): number {
  return 2_000 + reactionMs(world);
}
