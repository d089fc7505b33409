import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { blockedBy } from '../../../api/reasons.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { useClusterPage } from '../../../stores/cluster-page.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Wizard } from '../../../ui/wizard.tsx';
import { NameStep } from './name-step.tsx';
import { SecondServerStep } from './second-server-step.tsx';

/**
 * Makes a standalone server the main of a new cluster (docs/joining.md#configure-main). The server's state decides which
 * step is shown. Step 2 shows the cluster secret. The page gets this secret only once, so after a reload it shows step 3.
 */
export function MainWizard({ status }: { status: ClusterStatus }) {
  const isSecretShown = useClusterPage((state) => state.secret !== null);
  const { server, actions } = status;
  const title = t`Configure as Main Server`;
  const steps = [t`Name and address`, t`Save the secret`, t`Second server`];
  if (isSecretShown) {
    return (
      <Wizard
        title={title}
        steps={steps}
        current={1}
        heading={t`Save the cluster secret`}
        lead={t`The second server proves with it that it may join. It is shown this once.`}
      >
        <p className="text-muted">{t`Copy it to where you keep passwords, and confirm that you have saved it.`}</p>
      </Wizard>
    );
  }
  if (server.role === 'standalone') {
    return (
      <Wizard
        title={title}
        steps={steps}
        current={0}
        heading={t`Name this server`}
        lead={t`It becomes the main server of a new cluster. A second one can then join it and hold a live copy.`}
      >
        <NameStep address={server.address} reasons={blockedBy(actions.setup_main)} />
      </Wizard>
    );
  }
  const second = status.nodes.find((node) => !node.is_self && node.status !== 'removed');
  if (second !== undefined) {
    return (
      <Wizard
        title={title}
        steps={steps}
        current={steps.length}
        heading={t`${{ name: second.display_name }} has joined`}
      >
        <Link to={CLUSTER_TAB} className={`self-start ${buttonClass('primary')}`}>
          {t`Open the Overview`}
        </Link>
      </Wizard>
    );
  }
  const own = server.display_name ?? t`This server`;
  return (
    <Wizard
      title={title}
      steps={steps}
      current={2}
      heading={t`${own} waits for a second server`}
      lead={t`It works as before. It is protected once a second server holds a copy.`}
    >
      <SecondServerStep status={status} />
    </Wizard>
  );
}
