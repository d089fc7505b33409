import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';

/** Shows whether a failover skips invoice numbers (docs/failover.md#invoice-numbers). */
export function InvoiceNumbersRow({ status: { cluster, actions } }: { status: ClusterStatus }) {
  const open = useOpenDialog();
  if (cluster === null) return null;
  const skips = cluster.settings.skip_invoice_numbers;
  return (
    <ActRow
      title={t`Invoice numbers`}
      help={
        skips
          ? t`The new main skips 100 000 numbers, unless sync was in force. So no number is issued twice.`
          : t`The new main may issue a number that the lost main has issued already.`
      }
      act={
        <ReasonedButton
          align="end"
          reasons={blockedBy(actions.change_settings)}
          onClick={() => {
            open({ kind: 'settings', to: skips ? 'numbers_continue' : 'numbers_skip' });
          }}
        >
          {skips ? t`Continue the numbers…` : t`Skip numbers…`}
        </ReasonedButton>
      }
    >
      {skips ? t`Skip ahead` : t`Continue`}
    </ActRow>
  );
}
