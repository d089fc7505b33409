import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useRejoin } from '../../../api/cluster-actions.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { RowsBeforeRepair, useBeforeRepair } from './before-repair.tsx';
import { Downloads } from './lost-rows.tsx';

/**
 * Asks for confirmation and then creates the repair script. After that the page shows the command that runs it, and its
 * progress (docs/failover.md#the-old-main-returns).
 */
export function RejoinDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const rejoin = useRejoin(close);
  const before = useBeforeRepair(status);
  return (
    <ConfirmDialog
      title={t`Rejoin`}
      description={t`This server takes over the main server’s history and follows it again as its secondary.`}
      kind="danger"
      busy={rejoin.isPending}
      reasons={[...blockedBy(status.actions.rejoin), ...before.reasons]}
      fault={shownFault(rejoin.error)}
      onConfirm={() => {
        rejoin.mutate({ without_list: before.withoutList });
      }}
      onClose={close}
    >
      <ul className="list-disc ps-5">
        <li>{t`If this server holds rows that main does not have, they leave its database.`}</li>
        <li>{t`The data directory as it is now is kept beside the new one; look there for those rows afterwards.`}</li>
        <li>
          {t`A script is made, and where this panel runs scripts itself it is started. If a step fails, the old data is put back.`}
        </li>
      </ul>
      {before.list === null || before.list.tables.length === 0 ? null : <Downloads list={before.list} />}
      {status.divergence === null ? null : <RowsBeforeRepair {...before} />}
    </ConfirmDialog>
  );
}
