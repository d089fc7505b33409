import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { Button } from '../../../ui/button.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { CommandLine } from '../../../ui/copy.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { Said } from '../said.tsx';

/** Ends the cluster after a confirmation. Then lists the replication slots that still exist (docs/joining.md#leaving). */
export function DisbandDialog() {
  const disband = useApiAction('disband');
  const close = useCloseDialog();
  if (disband.data !== undefined) return <Disbanded reply={disband.data} onClose={close} />;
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
      <ul className="list-disc ps-5">
        <li>{t`Secondary servers stop their heartbeats and never promote themselves; their pages say so.`}</li>
        <li>{t`They go on copying this server until you press Leave Cluster on their pages.`}</li>
        <li>{t`The RADIUS that the panel has set up on them stops when they leave, so each router needs an entry for the main server.`}</li>
        <li>{t`There is no spare server from then on.`}</li>
      </ul>
    </ConfirmDialog>
  );
}

function Disbanded({ reply, onClose }: { reply: ReplyOf<'disband'>; onClose: () => void }) {
  return (
    <Dialog
      title={t`The cluster is disbanded`}
      description={<Said of={reply} />}
      wide
      onClose={onClose}
      footer={<Button onClick={onClose}>{t`Close`}</Button>}
    >
      {reply.slots.length === 0 ? (
        <p>{t`No other server copies this one.`}</p>
      ) : (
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
    </Dialog>
  );
}
