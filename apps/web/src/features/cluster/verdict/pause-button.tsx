import { t } from '@lingui/core/macro';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { ReasonedButton } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { useServerClock } from '../../../ui/server-time.tsx';

/** Long enough to repair a link. If the pause ended before that, the secondary would take over beside a running main. */
const PAUSE_MS = 8 * 3_600_000;

/** Pauses automatic failover with one click, because a countdown leaves no time for a dialog. */
export function PauseButton({ reasons }: { reasons: string[] }) {
  const toServerMs = useServerClock();
  const pause = useApiAction('hold', () => {
    toast.success(t`Automatic failover is paused for 8 hours.`);
  });
  return (
    <div className="flex flex-col gap-2">
      <ReasonedButton
        kind="primary"
        reasons={reasons}
        busy={pause.isPending}
        onClick={() => {
          pause.mutate({ body: { until: new Date(toServerMs(Date.now()) + PAUSE_MS).toISOString() } });
        }}
      >
        {t`Pause failover`}
      </ReasonedButton>
      <FormFault fault={shownFault(pause.error)} />
    </div>
  );
}
