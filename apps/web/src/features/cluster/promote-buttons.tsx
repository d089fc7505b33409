import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import { memo } from 'react';
import { blockedBy } from '../../../api/reasons.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { firmBlockers } from './promote-facts.ts';

interface PromoteButtonsProps extends Pick<ClusterStatus, 'promote' | 'actions'> {
  /** True if the admin should press the button now. Then the button has a strong colour. */
  isAdvised: boolean;
}

/**
 * The button "Promote to Main", on every server's page. It starts a planned change if main answers, otherwise an emergency
 * promotion. Its dialog says which of the two, and what happens. If nothing else needs to be done, a button for a rehearsal
 * of the planned change is beside it. The dialog has this button, too.
 */
export const PromoteButtons = memo(function PromoteButtons({ promote, actions, isAdvised }: PromoteButtonsProps) {
  const open = useOpenDialog();
  const viewerReasons = useViewerReasons();
  const blockers = viewerReasons.length > 0 ? viewerReasons : firmBlockers(promote);
  const canRehearse = isAdvised && promote.mode === 'switchover';
  return (
    <>
      <ReasonedButton
        kind={isAdvised ? 'primary' : 'plain'}
        reasons={blockers}
        onClick={() => {
          open({ kind: 'promote' });
        }}
      >
        {t`Promote to Main`}
      </ReasonedButton>
      {canRehearse ? (
        <ReasonedButton
          // Do not repeat reasons that the other button already shows.
          reasons={blockedBy(actions.rehearse).filter((reason) => !blockers.includes(reason))}
          disabled={!actions.rehearse.allowed}
          onClick={() => {
            open({ kind: 'rehearse' });
          }}
        >
          {t`Rehearse`}
        </ReasonedButton>
      ) : null}
    </>
  );
});
