import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';

function questionOf({
  failover,
  nodes,
  actions,
}: ClusterStatus): { former: string; self: string; reasons: string[] } | null {
  const record = failover?.former_main;
  const [former, self] = [nodes.find(({ id }) => id === record?.node_id), nodes.find((node) => node.is_self)];
  if (record?.is_off !== false || former === undefined || self === undefined) return null;
  // Whoever may pause failover may confirm this, also while the database is read-only.
  return { former: former.display_name, self: self.display_name, reasons: blockedBy(actions.hold) };
}

/** After a failover, asks whether the former main is off (docs/safety.md#survivor). */
export function FormerMainQuestion() {
  const question = useStatus(questionOf);
  const [isOpen, setOpen] = useState(false);
  const confirm = useApiAction('confirmMainOff', () => setOpen(false));
  if (question === null) return null;
  const { former, self, reasons } = question;
  return (
    <Card title={t`Is ${former} off?`}>
      <div className="flex flex-col items-start gap-3">
        <p className="max-w-prose text-muted">{t`Until you confirm it, ${self} stays read-only after each of its own restarts.`}</p>
        <ReasonedButton reasons={reasons} onClick={() => setOpen(true)}>
          {t`Yes, it is off…`}
        </ReasonedButton>
      </div>
      {isOpen ? (
        <ConfirmDialog
          title={t`Confirm that ${former} is off`}
          description={t`Check its power or its console. Silence is not enough: a server that is only cut off still takes writes.`}
          action={t`It is off`}
          kind="primary"
          busy={confirm.isPending}
          fault={shownFault(confirm.error)}
          onConfirm={() => confirm.mutate(undefined)}
          onClose={() => setOpen(false)}
        >
          <p>{t`You may start ${former} again at any time. It comes up read-only.`}</p>
        </ConfirmDialog>
      ) : null}
    </Card>
  );
}
