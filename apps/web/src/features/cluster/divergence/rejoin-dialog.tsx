import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Navigate } from 'react-router';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { CLUSTER_TAB, useCloseDialog } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';

/** Rejoins a server that is fenced or lacks WAL. A server with rows of its own goes through the recovery page instead. */
export function RejoinDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const rejoin = useApiAction('rejoin', close);
  if (status.divergence !== null) return <Navigate to={`${CLUSTER_TAB}/repair`} replace />;
  return (
    <ConfirmDialog
      title={t`Rejoin`}
      description={t`This server takes over the main server’s history and follows it again as its secondary.`}
      kind="danger"
      busy={rejoin.isPending}
      reasons={blockedBy(status.actions.rejoin)}
      fault={shownFault(rejoin.error)}
      onConfirm={() => {
        rejoin.mutate({ body: { without_list: false } });
      }}
      onClose={close}
    >
      <p>{t`Its present data directory is kept. If a step fails, it is put back.`}</p>
    </ConfirmDialog>
  );
}
