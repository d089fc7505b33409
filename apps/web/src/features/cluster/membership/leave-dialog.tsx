import { t } from '@lingui/core/macro';
import { panelCommand } from '@proxpanel/contracts/messages/host-commands';
import { routerRemovalLine } from '@proxpanel/contracts/radius/router-recipe';
import { useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { Choice } from '../../../ui/field.tsx';
import { RouterRemoval } from '../router-removal.tsx';
import { EndedDialog } from './ended-dialog.tsx';

const TURN_ON_COMMAND = 'radius --on';

type DatabaseFate = 'promote' | 'keep' | null;

/** Removes this secondary from the cluster. First asks whether to promote its PostgreSQL (docs/joining.md#leaving). */
export function LeaveDialog() {
  const leave = useApiAction('leave');
  const close = useCloseDialog();
  const [fate, setFate] = useState<DatabaseFate>(null);
  // Kept from before the leave, after which the status has no members.
  const [routerLine] = useState(useStatus((status) => routerRemovalLine(status, status.server)));
  const turnOn = useStatus(({ server }) => panelCommand(server.commands, TURN_ON_COMMAND));
  if (leave.data !== undefined) {
    return (
      <EndedDialog title={t`This server has left the cluster`} reply={leave.data}>
        <RouterRemoval line={routerLine} />
      </EndedDialog>
    );
  }
  return (
    <ConfirmDialog
      title={t`Leave Cluster`}
      description={t`This server stops following the main server and stands alone. Its data stays as it is then; the main server goes on.`}
      kind="danger"
      busy={leave.isPending}
      reasons={fate === null ? [t`Choose what becomes of the database first.`] : []}
      fault={shownFault(leave.error)}
      onConfirm={() => {
        leave.mutate({ body: { promote_database: fate === 'promote' } });
      }}
      onClose={close}
    >
      <FateChoice fate={fate} onChange={setFate} />
      <ul className="list-disc ps-5 text-sm text-muted">
        <li>{t`Its heartbeats end, and the main server is told.`}</li>
        <li>{t`Its Redis stops following the main server’s.`}</li>
        <li>{t`It forgets the cluster and its secret.`}</li>
        <li>
          {t`The RADIUS that the panel has set up on it stops until an admin turns it on again.`}{' '}
          <code dir="ltr" className="font-mono break-words">
            {turnOn}
          </code>
        </li>
      </ul>
      <RouterRemoval line={routerLine} />
    </ConfirmDialog>
  );
}

function FateChoice({ fate, onChange }: { fate: DatabaseFate; onChange: (fate: DatabaseFate) => void }) {
  return (
    <fieldset className="flex flex-col gap-2">
      <legend className="mb-2 text-sm font-medium">{t`What becomes of this server’s PostgreSQL?`}</legend>
      <Choice
        name="database_fate"
        label={t`Promote it out of recovery`}
        explanation={t`It takes writes by itself from now on, and can no longer follow the main server without a new clone.`}
        checked={fate === 'promote'}
        onChange={() => {
          onChange('promote');
        }}
      />
      <Choice
        name="database_fate"
        label={t`Keep it read-only`}
        explanation={t`It stays a copy that takes no writes. It can be promoted by hand later.`}
        checked={fate === 'keep'}
        onChange={() => {
          onChange('keep');
        }}
      />
    </fieldset>
  );
}
