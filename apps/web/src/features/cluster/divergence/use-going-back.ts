import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { useState } from 'react';
import { useOperation } from '../../../api/cluster-history.ts';
import { isRunning } from '../../../api/cluster-status.ts';

interface GoingBack {
  readonly runningId: string | null;
  readonly failed: ShownOperation | null;
  readonly onBegun: (operationId: string) => void;
}

/**
 * Follows a return to the old main. Main begins it, so the old main's status has it only later, and never if it fails early.
 *
 * @param last the operation in the status.
 */
export function useGoingBack(last: ShownOperation | null): GoingBack {
  const [begun, setBegun] = useState<{ id: string; afterId: string | undefined }>();
  const unseenId = begun !== undefined && begun.afterId === last?.id && begun.id !== last?.id ? begun.id : null;
  const asked = useOperation(unseenId);
  const operation = unseenId === null ? last : (asked.data ?? null);
  const onBegun = (id: string): void => setBegun({ id, afterId: last?.id });
  if (operation?.goes_back === true) {
    if (isRunning(operation)) return { runningId: operation.id, failed: null, onBegun };
    if ((operation.change ?? operation).state !== 'completed') return { runningId: null, failed: operation, onBegun };
  }
  return { runningId: asked.isError ? null : unseenId, failed: null, onBegun };
}
