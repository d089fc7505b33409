import { t } from '@lingui/core/macro';
import { WAITS_FOR_ADMIN_MS } from '@proxpanel/contracts/cluster/role-change';
import type { Takeover } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useAcknowledgeFailover } from '../../../api/cluster-actions.ts';
import { shownFault } from '../../../api/faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { useServerTime } from '../../../ui/server-time.tsx';
import { Sign } from '../../../ui/sign.tsx';

/**
 * The button with which an admin acknowledges the last automatic failover. After that, the next failover may happen by
 * itself. Not shown for an older failover.
 */
export function Acknowledgement({ status, takeover }: { status: ClusterStatus; takeover: Takeover }) {
  const acknowledge = useAcknowledgeFailover();
  const last = status.failover?.last_failover ?? null;
  const isOver = useServerTime((nowMs) => last === null || nowMs - Date.parse(last.at) > WAITS_FOR_ADMIN_MS);
  const isThisOne =
    last !== null &&
    Date.parse(last.at) >= Date.parse(takeover.decided_at) &&
    Date.parse(last.at) <= Date.parse(takeover.writing_at);
  if (!isThisOne || (isOver && !last.acknowledged)) return null;
  if (last.acknowledged) {
    return (
      <p className="flex items-start gap-2 rounded-lg border border-line bg-surface px-5 py-3 max-md:px-3.5">
        <Sign state="good" word={t`done`} />
        {t`This failover is acknowledged.`}
      </p>
    );
  }
  return (
    <section
      aria-label={t`Acknowledge the failover`}
      className="flex flex-wrap items-center justify-between gap-3 rounded-lg border border-warn/40 bg-warn-soft px-5 py-3 max-md:px-3.5"
    >
      <div className="min-w-0 flex-1 basis-80">
        <p className="font-medium">{t`Automatic failover is paused.`}</p>
        <p className="text-ink-2">{t`The pause ends one hour after this failover.`}</p>
      </div>
      <ReasonedButton
        reasons={blockedBy(status.actions.acknowledge_failover)}
        busy={acknowledge.isPending}
        onClick={() => {
          acknowledge.mutate(undefined);
        }}
      >
        {t`Resume`}
      </ReasonedButton>
      <FormFault fault={shownFault(acknowledge.error)} />
    </section>
  );
}
