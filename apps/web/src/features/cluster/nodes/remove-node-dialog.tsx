import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { routerRemovalLine } from '@proxpanel/contracts/radius/router-recipe';
import { toast } from 'sonner';
import { useStatus } from '../../../api/cluster-status.ts';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { useClusterPage } from '../../../stores/cluster-page.ts';
import { Banner } from '../../../ui/banner.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { RouterRemoval } from '../router-removal.tsx';
import { saidText } from '../said.tsx';
import { UnrescuedRows } from './unrescued-rows.tsx';
import { WhatItKeeps } from './what-it-keeps.tsx';

/** Asks for confirmation before a node is removed, and explains the effects (docs/joining.md#leaving). */
export function RemoveNodeDialog({ node, hasArbiter }: { node: StatusNode; hasArbiter: boolean }) {
  const close = useCloseDialog();
  const showSecret = useClusterPage((state) => state.showSecret);
  const routerLine = useStatus((status) => routerRemovalLine(status, node));
  const isLast = useStatus(({ nodes }) =>
    nodes.every((each) => each.is_main || each.id === node.id || each.status === 'removed'),
  );
  const remove = useApiAction('removeNode', (reply) => {
    close();
    const secret = reply.cluster_secret;
    const sentence = saidText(reply);
    // The removed server knows the old cluster secret, so the cluster gets a new one (docs/safety.md#leavers).
    if (secret === null) toast.success(sentence);
    else showSecret({ secret, fingerprint: null, sentence, routerLine });
  });
  return (
    <ConfirmDialog
      title={t`Remove ${{ name: node.display_name }}?`}
      description={t`It stops following main and keeps its data. To return, it must join again.`}
      action={t`Remove`}
      kind="danger"
      busy={remove.isPending}
      fault={shownFault(remove.error)}
      onConfirm={() => {
        remove.mutate({ params: { id: node.id } });
      }}
      onClose={close}
    >
      <UnrescuedRows node={node} />
      {isLast ? (
        <Banner tone="warn">
          <p>{t`No secondary will be left: if the main server fails, nothing takes over.`}</p>
        </Banner>
      ) : null}
      <ul className="list-disc ps-5">
        <li>{t`It loses its replication slot and its logins. You get a new cluster secret.`}</li>
        <li>{t`If the panel has set up its RADIUS, that stops when it learns of the removal.`}</li>
      </ul>
      <RouterRemoval line={routerLine} />
      <WhatItKeeps hasArbiter={hasArbiter} />
    </ConfirmDialog>
  );
}
