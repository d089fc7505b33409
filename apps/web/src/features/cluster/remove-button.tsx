import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { blockedBy } from '../../api/reasons.ts';
import { useOpenDialog } from '../../stores/cluster-address.ts';
import { IconButton } from '../../ui/button.tsx';

/** The × that opens the dialog to remove a server. */
export function RemoveButton({ node }: { node: Pick<StatusNode, 'id' | 'display_name' | 'remove'> }) {
  const open = useOpenDialog();
  return (
    <IconButton
      aria-label={t`Remove ${{ name: node.display_name }}`}
      reasons={blockedBy(node.remove)}
      onClick={() => {
        open({ kind: 'remove_node', nodeId: node.id });
      }}
    >
      ×
    </IconButton>
  );
}
