/**
 * What a path between two servers does while main changes, or while a server joins. The server measures its paths only from
 * time to time. So the page could still say "streaming" after main has stopped its writes.
 */
import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { Change, ChangeStepName, ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { ClusterPath } from '@proxpanel/contracts/health/paths';

export interface PathInChange {
  text: string;
  /** `moving`: the last writes use the path now. `waiting`: nothing uses it until the change has come further. */
  state: 'moving' | 'waiting';
}

interface Ends {
  main: Pick<StatusNode, 'id' | 'display_name'>;
  secondary: Pick<StatusNode, 'id' | 'display_name'>;
}

/**
 * Returns what the path does at the present step. null: the change does not touch it now, so what was measured is true.
 * This is always so if the change was not planned: then main, or its database, is dead, and so are the paths.
 */
export function pathInChange(path: ClusterPath, operation: ShownOperation | null, ends: Ends): PathInChange | null {
  const change = operation?.change;
  if (path.kind === 'api' || operation?.kind !== 'switchover' || change === undefined) return null;
  if (!hasReached(change, 'shut')) return null;
  if (path.kind === 'redis' && !hasReached(change, 'redis')) {
    return { text: t`reverses after the promotion`, state: 'waiting' };
  }
  if (path.kind === 'wal' && !hasReached(change, 'grant')) return { text: t`the last writes arrive`, state: 'moving' };
  if (path.kind === 'wal' && !hasReached(change, 'record'))
    return { text: t`waits for the role change`, state: 'waiting' };
  // The old main, or another secondary, follows the new main soon. When it does, the path works again.
  if (hasReached(change, 'follow') && path.state === 'ok') return null;
  return { text: t`waits until ${{ name: followerOf(operation, ends) }} follows`, state: 'waiting' };
}

/** Returns what the path does until the secondary has its copy of main's data. null: what was measured is true. */
export function pathInJoin({ kind, state }: ClusterPath): PathInChange | null {
  return kind === 'api' || state === 'ok' ? null : { text: t`begins after the copy`, state: 'waiting' };
}

/** Says whether the change has come to this step, or past it. The other server may not have reported each step. */
function hasReached({ steps }: Change, wanted: ChangeStepName): boolean {
  const present = steps.findLastIndex(({ state }) => state === 'running' || state === 'completed');
  const index = steps.findIndex(({ name }) => name === wanted);
  return index !== -1 && index <= present;
}

/**
 * Returns the name of the server that will follow the new main. Until the list of servers knows of the promotion, `main` is
 * still the old main.
 */
function followerOf(operation: ShownOperation, { main, secondary }: Ends): string {
  return (secondary.id === operation.to_node_id ? main : secondary).display_name;
}
