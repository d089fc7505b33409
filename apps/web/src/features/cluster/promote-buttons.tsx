import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { useStatus } from '../../api/cluster-status.ts';
import { useViewerReasons } from '../../api/viewer.ts';
import { useOpenDialog } from '../../stores/cluster-address.ts';
import { Button, type ButtonProps } from '../../ui/button.tsx';
import { firmBlockers } from './promote-facts.ts';

/**
 * "Promote to Main" starts a switchover if main answers, otherwise an emergency promotion; its dialog says which. On a
 * server's card, the reasons against it are folded: the card is narrow, and the headline mostly has the cause.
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
        <details
          open={props.compact !== true}
          className="relative mt-1 w-full max-w-prose text-sm text-muted print:hidden"
        >
          <summary className="w-fit">{t`Why it cannot be promoted`}</summary>
          <p id={id} className="break-words">
            {reasons.join(' ')}
          </p>
        </details>
      ) : null}
    </>
  );
}
