import { t } from '@lingui/core/macro';
import { isInForce, WAITS_FOR_ADMIN_MS } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Card } from '../../../ui/card.tsx';
import { ResumeButton } from '../resume-button.tsx';
import { localTime } from '../said.tsx';

/** Ends the pause after a failover and an admin's pause, with one click. Not shown while automatic failover is not paused. */
export function ResumeStep({ title, status, isNext }: { title: string; status: ClusterStatus; isNext: boolean }) {
  const { hold = null, last_failover: last = null } = status.failover ?? {};
  const nowMs = Date.parse(status.as_of);
  const afterFailoverMs = last === null || last.acknowledged ? 0 : Date.parse(last.at) + WAITS_FOR_ADMIN_MS;
  const isHeld = isInForce(hold, nowMs);
  const untilMs = Math.max(afterFailoverMs, hold === null ? 0 : Date.parse(hold.until));
  if (untilMs <= nowMs) return null;
  return (
    <Card title={title}>
      <div className="flex flex-col items-start gap-3">
        <p className="max-w-prose text-muted">
          {t`Automatic failover is paused until ${{ time: localTime(untilMs, nowMs) }}.`}
        </p>
        <ResumeButton kind={isNext ? 'primary' : 'plain'} ends={{ hold: isHeld, failover: afterFailoverMs > nowMs }} />
      </div>
    </Card>
  );
}
