import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { NameField, ReasonField } from '../../../ui/confirm-fields.tsx';
import { canBeHeld } from '../shown-findings.ts';

/**
 * Makes this main read-only, and promotes no other server (docs/safety.md#demote). An admin needs it when this main is only cut
 * off, and another server becomes main.
 */
export function ShutWritesDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const demote = useApiAction('demote', close);
  const [name, setName] = useState('');
  const [reason, setReason] = useState('');
  const wanted = status.server.display_name ?? '';
  const missing = isSameName(name, wanted) ? [] : [t`Type the display name first.`];
  return (
    <ConfirmDialog
      title={t`Shut writes here`}
      description={t`This server saves no changes until an admin opens its writes again. A restart does not open them. All saved data is kept.`}
      kind="danger"
      busy={demote.isPending}
      reasons={[...blockedBy(status.actions.demote), ...missing]}
      fault={shownFault(demote.error)}
      onConfirm={() => {
        demote.mutate({ body: { confirm: name.trim(), ...(reason.trim() === '' ? {} : { reason: reason.trim() }) } });
      }}
      onClose={close}
    >
      <Banner tone="warn">
        <p>
          {canBeHeld(status)
            ? t`This promotes no other server. If another server hears nothing from this one, it takes over by itself.`
            : t`This promotes no other server. Until somebody does, the whole panel is read-only.`}
        </p>
      </Banner>
      <NameField name={wanted} value={name} onChange={setName} />
      <ReasonField value={reason} onChange={setReason} />
    </ConfirmDialog>
  );
}
