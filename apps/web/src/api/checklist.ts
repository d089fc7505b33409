/** The checklist after a failover (docs/failover.md#after-a-failover). */
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { BodyInputOf } from '@proxpanel/contracts/api/endpoints';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

export function useChecklist(promotionId = '') {
  return useQuery({
    queryKey: queryKeys.checklist(promotionId),
    queryFn: ({ signal }) => call('checklist', { params: { id: promotionId }, signal }),
    enabled: promotionId !== '',
    refetchInterval: 5_000,
  });
}

/**
 * Changes the checklist, and shows the list from the reply at once. On a secondary, the database may not have the change
 * yet.
 */
function useChecklistChange<Input>(
  promotionId: string,
  change: (input: Input) => Promise<Checklist>,
  onSuccess: () => void = () => undefined,
) {
  const client = useQueryClient();
  return useMutation({
    mutationFn: change,
    onSuccess: (list) => {
      client.setQueryData(queryKeys.checklist(promotionId), list);
      onSuccess();
    },
    onSettled: () => {
      // Do not await this: the change has ended even if the status cannot be read.
      void client.invalidateQueries({ queryKey: queryKeys.clusterStatus });
    },
  });
}

export function useSettleLines(promotionId: string, onSuccess?: () => void) {
  return useChecklistChange(
    promotionId,
    (body: BodyInputOf<'settleLines'>) => call('settleLines', { params: { id: promotionId }, body }),
    onSuccess,
  );
}

export function useNamePanel(promotionId: string) {
  return useChecklistChange(promotionId, (body: BodyInputOf<'namePanel'>) =>
    call('namePanel', { params: { id: promotionId }, body }),
  );
}
