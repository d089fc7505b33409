import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { ReasonField } from '../../../ui/confirm-fields.tsx';
import { Choice } from '../../../ui/field.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { TimeText, useServerClock } from '../../../ui/server-time.tsx';

const MINUTE_MS = 60_000;
const durations = () => [
  { label: t`30 minutes`, ms: 30 * MINUTE_MS },
  { label: t`2 hours`, ms: 120 * MINUTE_MS },
  { label: t`8 hours`, ms: 480 * MINUTE_MS },
];

const endOf = (durationMs: number, nowMs: number): string => new Date(nowMs + durationMs).toISOString();

/** Pauses automatic failover until a time that the admin chooses. All admins see the reason. */
export function HoldDialog() {
  const toServerMs = useServerClock();
  const close = useCloseDialog();
  const hold = useApiAction('hold', () => {
    toast.success(t`Automatic failover is paused.`);
    close();
  });
  const [durationMs, setDurationMs] = useState(30 * MINUTE_MS);
  const [reason, setReason] = useState('');
  return (
    <ConfirmDialog
      title={t`Pause automatic failover`}
      description={t`No server takes over by itself until the pause ends. Promote to Main still works.`}
      action={t`Pause`}
      kind="primary"
      busy={hold.isPending}
      fault={shownFault(hold.error)}
      onConfirm={() => {
        hold.mutate({ body: { until: endOf(durationMs, toServerMs(Date.now())), reason: reason.trim() } });
      }}
      onClose={close}
    >
      <fieldset className="flex flex-col gap-2">
        <legend className="mb-2 text-sm font-medium">{t`For how long?`}</legend>
        {durations().map(({ label, ms }) => (
          <Choice
            key={ms}
            name="hold_duration"
            label={label}
            explanation={<TimeText read={(nowMs) => t`Until ${{ time: dateTimeText(endOf(ms, nowMs)) }}`} />}
            checked={durationMs === ms}
            onChange={() => {
              setDurationMs(ms);
            }}
          />
        ))}
      </fieldset>
      <ReasonField hint={t`Shown on every server and in the history.`} value={reason} onChange={setReason} />
    </ConfirmDialog>
  );
}
