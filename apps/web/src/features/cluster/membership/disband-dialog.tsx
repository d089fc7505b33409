import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { useState } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { shownFault } from '../../../api/faults.ts';
import { membersOf } from '../../../api/members.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { EndedDialog } from './ended-dialog.tsx';

/** Ends the cluster after a confirmation. Then lists the replication slots that still exist (docs/joining.md#leaving). */
export function DisbandDialog() {
  const disband = useApiAction('disband');
  const close = useCloseDialog();
  // Kept from before the disbanding, after which the status has no members.
  const [isAlone] = useState(useStatus((status) => membersOf(status).length === 1));
  if (disband.data !== undefined) return <Disbanded reply={disband.data} />;
  return (
    <ConfirmDialog
      title={t`Disband Cluster`}
      description={t`The cluster ends. Every server keeps its data, and this one goes on standing alone.`}
      kind="danger"
      busy={disband.isPending}
      fault={shownFault(disband.error)}
      onConfirm={() => {
        disband.mutate(undefined);
      }}
      onClose={close}
    >
      {isAlone ? (
        <p>{t`No other server copies this one.`}</p>
      ) : (
        <ul className="list-disc ps-5">
          <li>{t`Secondary servers stop their heartbeats and never promote themselves; their pages say so.`}</li>
          <li>{t`They go on copying this server until you press Leave Cluster on their pages.`}</li>
          <li>{t`The RADIUS that the panel has set up on them stops when they leave, so each router needs an entry for the main server.`}</li>
          <li>{t`There is no spare server from then on.`}</li>
        </ul>
      )}
    </ConfirmDialog>
  );
}

function Disbanded({ reply }: { reply: ReplyOf<'disband'> }) {
  return (
    <EndedDialog title={t`The cluster is disbanded`} reply={reply}>
      {reply.slots.length === 0 ? null : (
        <div className="flex flex-col gap-2">
          <p>
            {t`Until then, PostgreSQL keeps WAL here for each of them. Is a server lost for ever? This ends after an hour by itself, or at once with its command:`}
          </p>
          {reply.slots.map((slot) => (
            <CommandLine
              key={slot.slot_name}
              command={slot.drop_command}
              what={t`the command for ${{ name: slot.slot_name }}`}
            />
          ))}
        </div>
      )}
    </EndedDialog>
  );
}
