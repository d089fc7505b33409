import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { RowButton } from '../row-button.tsx';

/** Shows whether a failover skips invoice numbers (docs/failover.md#invoice-numbers). */
export function InvoiceNumbersRow({ status: { cluster, actions } }: { status: ClusterStatus }) {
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
        <RowButton opens={skips ? 'numbers_continue' : 'numbers_skip'} reasons={blockedBy(actions.change_settings)} />
      }
    >
      {skips ? t`Skip ahead` : t`Continue`}
    </ActRow>
  );
}
