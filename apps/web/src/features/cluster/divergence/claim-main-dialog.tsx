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
import { isShutByAdmin } from '../shown-findings.ts';

/**
 * Lets an admin say that no other main exists (docs/safety.md#only-main). No server can check this, so the admin must always
 * type the server's name.
 */
export function ClaimMainDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  // On success this starts an operation. The top of the page shows its progress, so the dialog closes.
  const claim = useApiAction('claimMain', close);
  const [name, setName] = useState('');
  const [reason, setReason] = useState('');
  const wanted = status.server.display_name ?? '';
  const missing = isSameName(name, wanted) ? [] : [t`Type the display name first.`];
  return (
    <ConfirmDialog
      title={isShutByAdmin(status) ? t`Open writes again` : t`I am the only main`}
      description={t`This server takes writes again at once, on your word that no other server is main.`}
      kind="danger"
      busy={claim.isPending}
      reasons={[...blockedBy(status.actions.claim_main), ...missing]}
      fault={shownFault(claim.error)}
      onConfirm={() => {
        claim.mutate({ body: { confirm: name.trim(), ...(reason.trim() === '' ? {} : { reason: reason.trim() }) } });
      }}
      onClose={close}
    >
      <Banner tone="bad">
        <p>
          {t`If another server has become main meanwhile, there are two, each with rows that the other lacks. When they meet, writes are shut and you have to choose whose rows stay. Look at the other servers first.`}
        </p>
      </Banner>
      <NameField name={wanted} value={name} onChange={setName} />
      <ReasonField value={reason} onChange={setReason} />
    </ConfirmDialog>
  );
}
