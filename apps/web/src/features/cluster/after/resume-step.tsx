import { t } from '@lingui/core/macro';
import { isInForce, WAITS_FOR_ADMIN_MS } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { localTime } from '../said.tsx';

/** Ends the pause after a failover and an admin's pause, with one click. Not shown while automatic failover is not paused. */
export function ResumeStep({ title, status, isNext }: { title: string; status: ClusterStatus; isNext: boolean }) {
  const [acknowledge, endHold] = [useApiAction('acknowledgeFailover'), useApiAction('endHold')];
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
        <ReasonedButton
          kind={isNext ? 'primary' : 'plain'}
          reasons={blockedBy(isHeld ? status.actions.end_hold : status.actions.acknowledge_failover)}
          busy={acknowledge.isPending || endHold.isPending}
          onClick={() => {
            if (afterFailoverMs > nowMs) acknowledge.mutate(undefined);
            if (isHeld) endHold.mutate(undefined);
          }}
        >
          {t`Resume`}
        </ReasonedButton>
        <FormFault fault={shownFault(acknowledge.error ?? endHold.error)} />
      </div>
    </Card>
  );
}
