import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { useState } from 'react';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { NameField } from '../../../ui/confirm-fields.tsx';

/**
 * Lets main take writes without its synchronous standby (docs/safety.md#durability). The dialog explains the risk, and the
 * admin must type main's name.
 */
export function AllowAsyncDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const allow = useApiAction('allowAsync', () => {
    toast.success(t`Writes go on without the secondary.`);
    close();
  });
  const [name, setName] = useState('');
  // Ask for main's name, even on a secondary's page: the call always runs on main.
  const wanted = status.nodes.find((node) => node.is_main)?.display_name ?? status.server.display_name ?? '';
  const missing = isSameName(name, wanted) ? [] : [t`Type the display name first.`];
  return (
    <ConfirmDialog
      title={t`Allow async`}
      description={t`Writes go on at once without waiting for a secondary. The server returns to sync by itself when a secondary has caught up.`}
      kind="danger"
      busy={allow.isPending}
      reasons={[...blockedBy(status.actions.allow_async), ...missing]}
      fault={shownFault(allow.error)}
      onConfirm={() => {
        allow.mutate({ body: { confirm: name.trim() } });
      }}
      onClose={close}
    >
      <Banner tone="bad">
        <p>{t`From then on acknowledged writes may be lost, if main is lost before a secondary has caught up.`}</p>
      </Banner>
      <NameField name={wanted} value={name} onChange={setName} />
    </ConfirmDialog>
  );
}
