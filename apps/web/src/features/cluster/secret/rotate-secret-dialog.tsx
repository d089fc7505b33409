import { t } from '@lingui/core/macro';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { useClusterPage } from '../../../stores/cluster-page.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { saidText } from '../said.tsx';

/** Asks for confirmation and creates a new cluster secret. Another dialog then shows it. */
export function RotateSecretDialog() {
  const close = useCloseDialog();
  const showSecret = useClusterPage((state) => state.showSecret);
  const rotate = useApiAction('rotateSecret', (reply) => {
    close();
    showSecret({ secret: reply.cluster_secret, fingerprint: reply.secret_fingerprint, sentence: saidText(reply) });
  });
  return (
    <ConfirmDialog
      title={t`Rotate secret`}
      description={t`A new cluster secret is made, and each server renews its own passwords. Replication goes on meanwhile.`}
      kind="primary"
      busy={rotate.isPending}
      fault={shownFault(rotate.error)}
      onConfirm={() => {
        rotate.mutate(undefined);
      }}
      onClose={close}
    >
      <ul className="list-disc ps-5">
        <li>{t`Members take the new secret by themselves, also one that is away now.`}</li>
        <li>{t`A server that joins later needs the new secret; the old one is of no use to it.`}</li>
      </ul>
    </ConfirmDialog>
  );
}
