import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';

/** Lets a main that is cut off sell (docs/safety.md#cut-off). */
export function SellAnywayDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const name = status.server.display_name ?? '';
  const sell = useApiAction('sellAnyway', () => {
    toast.success(t`${name} sells again.`);
    close();
  });
  return (
    <ConfirmDialog
      title={t`Sell anyway`}
      description={t`${name} sells without its network, until a member answers or its panel restarts.`}
      kind="danger"
      busy={sell.isPending}
      reasons={status.writes.is_cut_off === true ? [] : [t`${name} has not stopped selling.`]}
      fault={shownFault(sell.error)}
      onConfirm={() => {
        sell.mutate(undefined);
      }}
      onClose={close}
    >
      <Banner tone="bad">
        <p>{t`The secondary may be selling too. If it takes over, it lacks the sales that you make on ${name}, until you add them under Recovery.`}</p>
      </Banner>
      <p>{t`This is safe while the secondary is off, or while failover is paused on its page.`}</p>
    </ConfirmDialog>
  );
}
