import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { membersOf } from '../../../api/members.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { RowButton } from '../row-button.tsx';

/** The actions that change who is in the cluster. A secondary has only Leave, also if its cluster no longer exists. */
export function MembershipRows({ status }: { status: ClusterStatus }) {
  const { actions, server } = status;
  const onMain = server.role === 'main';
  const removable = membersOf(status).filter((node) => node.remove.allowed || (onMain && !node.is_self));
  const button = (kind: 'rotate_secret' | 'leave' | 'disband', label: string) => (
    <RowButton opens={{ kind }} reasons={blockedBy(actions[kind])}>
      {label}
    </RowButton>
  );
  return (
    <>
      {onMain || actions.rotate_secret.allowed ? (
        <ActRow
          title={t`Replace the cluster secret`}
          act={button('rotate_secret', t`Rotate secret`)}
        >{t`The old secret stops working.`}</ActRow>
      ) : null}
      {removable.map((node) => (
        <ActRow
          key={node.id}
          title={t`Remove a server`}
          act={
            <RowButton
              opens={{ kind: 'remove_node', nodeId: node.id }}
              reasons={blockedBy(node.remove)}
            >{t`Remove ${{ name: node.display_name }}`}</RowButton>
          }
        >
          {t`It stops replicating and cannot take over.`}
        </ActRow>
      ))}
      {server.role === 'secondary' || actions.leave.allowed ? (
        <ActRow
          title={t`Take this server out`}
          help={t`It keeps its data. Joining again copies main’s whole database.`}
          act={button('leave', t`Leave Cluster`)}
        >{t`It stops replicating and cannot take over.`}</ActRow>
      ) : null}
      {onMain || actions.disband.allowed ? (
        <ActRow
          title={t`End the cluster`}
          help={t`Every server keeps its data. To undo this, use Configure as Main Server and join each server again.`}
          act={button('disband', t`Disband Cluster`)}
        >{t`No server can take over afterwards.`}</ActRow>
      ) : null}
    </>
  );
}
