import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { RowButton } from '../row-button.tsx';
import { saidText } from '../said.tsx';

/** Shows whether main hands over at its shutdown, where that is possible (docs/failover.md#reboots). */
export function RebootsRow({ status: { cluster, actions, setup = [] } }: { status: ClusterStatus }) {
  const line = setup.find(({ name }) => name === 'reboots');
  if (cluster === null || line === undefined) return null;
  const isOn = cluster.settings.hand_over_on_shutdown;
  const whenOn = line.state === 'done' ? t`The hand-over is on` : t`The hand-over is on, but cannot happen.`;
  return (
    <ActRow
      title={t`Reboots`}
      help={saidText(line)}
      act={<RowButton opens={isOn ? 'hand_over_off' : 'hand_over_on'} reasons={blockedBy(actions.change_settings)} />}
    >
      {isOn ? whenOn : t`Main keeps its role`}
    </ActRow>
  );
}
