import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { useStatus } from '../../api/cluster-status.ts';
import { useViewerReasons } from '../../api/viewer.ts';
import { useOpenDialog } from '../../stores/cluster-address.ts';
import { Button, type ButtonProps } from '../../ui/button.tsx';
import { firmBlockers } from './promote-facts.ts';

/**
 * "Promote to Main" starts a switchover if main answers, otherwise an emergency promotion; its dialog says which. The reasons
 * against it take a whole line of the parent, because a server's card is narrow.
 */
export function PromoteButton(props: Pick<ButtonProps, 'kind' | 'compact' | 'className'>) {
  const id = useId();
  const open = useOpenDialog();
  const viewerReasons = useViewerReasons();
  const blockers = useStatus(({ promote }) => firmBlockers(promote));
  const reasons = viewerReasons.length > 0 ? viewerReasons : blockers;
  const isBlocked = reasons.length > 0;
  return (
    <>
      <Button
        {...props}
        disabled={isBlocked}
        aria-describedby={isBlocked ? id : undefined}
        onClick={() => {
          open({ kind: 'promote' });
        }}
      >
        {t`Promote to Main`}
      </Button>
      {isBlocked ? (
        <p id={id} className="mt-1 w-full max-w-prose text-sm text-muted print:hidden">
          {reasons.join(' ')}
        </p>
      ) : null}
    </>
  );
}
