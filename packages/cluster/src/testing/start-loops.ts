import type { ClusterContext } from '../loops/cluster-context.ts';
import { LOOPS } from '../loops/loop-table.ts';
import { createLoops, type ServerParts } from '../loops/loop.ts';
import { startServices, type RunningServices } from '../loops/service.ts';

/** Starts some loops of the table. The context and the parts need only what these loops use. */
export function startLoops(
  context: Pick<ClusterContext, 'clock' | 'log'>,
  names: readonly string[],
  parts: { [Name in keyof ServerParts]?: Partial<ServerParts[Name]> } = {},
): RunningServices {
  const loops = LOOPS.filter(({ name }) => names.includes(name));
  if (loops.length !== names.length) throw new Error(`One of these is no loop: ${names.join(', ')}`);
  return startServices(createLoops(loops, context as ClusterContext, parts as ServerParts), context);
}
