import { t } from '@lingui/core/macro';
import { isInForce, WAITS_FOR_ADMIN_MS } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { ClickGuard } from '../../../ui/click-guard.tsx';
import { useLast } from '../../../ui/use-last.ts';
import { StepHeading, StepText, type Step } from '../../../ui/step.tsx';
import { ResumeButton } from '../resume-button.tsx';
import { localTime } from '../said.tsx';

/** Ends the pause after a failover and an admin's pause, with one click. Empty: this page has seen no pause. */
export function useResumeStep(status: ClusterStatus): Step[] {
  const { hold = null, last_failover: last = null } = status.failover ?? {};
  const nowMs = Date.parse(status.as_of);
  const afterFailoverMs = last === null || last.acknowledged ? 0 : Date.parse(last.at) + WAITS_FOR_ADMIN_MS;
  const isHeld = isInForce(hold, nowMs);
  const untilMs = Math.max(afterFailoverMs, hold === null ? 0 : Date.parse(hold.until));
  const wasPaused = useLast(untilMs > nowMs || undefined) ?? false;
  const step = { key: 'resume', title: t`Resume automatic failover`, mayWait: true };
  if (untilMs <= nowMs) return wasPaused ? [{ ...step, state: 'done', content: null }] : [];
  const content = (
    <>
      <StepHeading>{step.title}</StepHeading>
      <StepText>
        {status.verdict.code === 'failover_unseen'
          ? t`During the pause, no server takes over by itself.`
          : t`Automatic failover is paused until ${{ time: localTime(untilMs, nowMs) }}.`}
      </StepText>
      <ClickGuard subject={step.key}>
        <ResumeButton kind="primary" ends={{ hold: isHeld, failover: afterFailoverMs > nowMs }} />
      </ClickGuard>
    </>
  );
  return [{ ...step, state: 'open', content }];
}
