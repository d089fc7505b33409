import { t } from '@lingui/core/macro';
import type { BandwidthRule } from '@proxpanel/contracts/panel/records';
import type { Service } from '@proxpanel/contracts/panel/services';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';

export function RemoveService({ service, onClose }: { service: Service; onClose: () => void }) {
  const { reasons } = useWrites();
  const remove = useApiAction('removeService', () => {
    toast.success(t`Removed ${{ name: service.name }}.`);
    onClose();
  });
  return (
    <RemoveDialog
      what={service.name}
      description={t`It can no longer be sold. A service that a subscriber has is not removed.`}
      busy={remove.isPending}
      reasons={reasons}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ params: { id: service.id }, body: { row_version: service.row_version } });
      }}
      onClose={onClose}
    />
  );
}

export function RemoveRule({ rule, onClose }: { rule: BandwidthRule; onClose: () => void }) {
  const { reasons } = useWrites();
  const remove = useApiAction('removeBandwidthRule', () => {
    toast.success(t`Removed ${{ name: rule.name }}.`);
    onClose();
  });
  return (
    <RemoveDialog
      what={rule.name}
      description={t`The service then has its own speeds at these times, too.`}
      busy={remove.isPending}
      reasons={reasons}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ params: { id: rule.id }, body: { row_version: rule.row_version } });
      }}
      onClose={onClose}
    />
  );
}
