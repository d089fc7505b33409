import type { Membership } from '../ports/node-file.ts';
import type { NodeFilePort } from '../ports/ports.ts';
import type { Task } from './service.ts';

/** A resting loop still ticks, because a tick may have to clear what an earlier role has left in memory. */
const REST_MS = 10_000;

/** Lets a task wait for a change of node.json, instead of its next tick, while `restsWhile` holds. */
export function resting(
  task: Task,
  nodeFile: Pick<NodeFilePort, 'get' | 'onChange'>,
  restsWhile: (membership: Membership | null) => boolean,
): Task {
  let isResting = false;
  return {
    tick(signal) {
      // Before the tick: one that began in another role must be followed by one that sees this role.
      isResting = restsWhile(nodeFile.get().membership);
      return task.tick(signal);
    },
    pauseMs: (intervalMs) => (isResting ? REST_MS : (task.pauseMs?.(intervalMs) ?? intervalMs)),
    run(ticks, wake) {
      const unsubscribe = nodeFile.onChange(({ membership }) => {
        if (isResting && !restsWhile(membership)) wake();
      });
      return (task.run?.(ticks, wake) ?? ticks()).finally(unsubscribe);
    },
  };
}
