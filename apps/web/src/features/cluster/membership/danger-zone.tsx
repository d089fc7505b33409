import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog, type ClusterDialog } from '../../../stores/cluster-address.ts';
import { ActRow, ActRows } from '../../../ui/act-row.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { ServerList } from './server-list.tsx';

type ActionName = 'rotate_secret' | 'leave' | 'disband';

/**
 * Dangerous actions, such as leaving the cluster. Beside each, the page says what is lost; the help, how to undo it. On main the
 * actions are always visible; if one is not allowed, the page says why. A secondary has only Leave, also if its cluster no
 * longer exists.
 */
export function DangerZone({ status }: { status: ClusterStatus }) {
  const { actions, server, cluster } = status;
  const onMain = server.role === 'main';
  const offered = (action: ActionName): boolean => onMain || actions[action].allowed;
  return (
    <Card title={t`Danger zone`}>
      <ActRows>
        {offered('rotate_secret') ? (
          <ActRow
            title={t`Replace the cluster secret`}
            help={t`Members get the new secret automatically. A server that joins later needs the new one.`}
            act={<Act status={status} action="rotate_secret" label={t`Rotate secret`} />}
          >
            {t`The old secret stops working.`}
          </ActRow>
        ) : null}
        {server.role === 'secondary' || actions.leave.allowed ? (
          <ActRow
            title={t`Take this server out`}
            help={t`It keeps its data. Joining again copies main’s whole database.`}
            act={<Act status={status} action="leave" label={t`Leave Cluster`} />}
          >
            {t`It stops replicating and cannot take over.`}
          </ActRow>
        ) : null}
        {cluster === null ? null : (
          <ActRow
            title={t`Remove a server`}
            help={t`It keeps its data, and the secret is rotated. Joining again copies main’s whole database.`}
          >
            <ServerList status={status} />
          </ActRow>
        )}
        {offered('disband') ? (
          <ActRow
            title={t`End the cluster`}
            help={t`Every server keeps its data. To undo this, use Configure as Main Server and join each server again.`}
            act={<Act status={status} action="disband" label={t`Disband Cluster`} />}
          >
            {t`No server can take over afterwards.`}
          </ActRow>
        ) : null}
      </ActRows>
    </Card>
  );
}

interface ActProps {
  status: ClusterStatus;
  action: ActionName & ClusterDialog['kind'];
  label: string;
}

function Act({ status, action, label }: ActProps) {
  const open = useOpenDialog();
  return (
    <ReasonedButton
      align="end"
      reasons={blockedBy(status.actions[action])}
      onClick={() => {
        open({ kind: action });
      }}
    >
      {label}
    </ReasonedButton>
  );
}
