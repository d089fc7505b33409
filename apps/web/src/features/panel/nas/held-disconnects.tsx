import { plural, t } from '@lingui/core/macro';
import {
  BURST_MINUTES,
  MAX_DISCONNECT_AGE_MINUTES,
  MAX_DISCONNECT_BURST,
  type CoaStatus,
  type SettleHeldBody,
} from '@proxpanel/contracts/radius/coa';
import { useState } from 'react';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { Banner } from '../../../ui/banner.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { countText, dateTimeText } from '../../../ui/format.ts';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { heldText } from '../held-notice.tsx';

type Held = CoaStatus['held'];
type Row = Held['rows'][number];

/** Copied at the click: a poll must not add disconnects to those that the admin confirms. */
type Decision = SettleHeldBody & Pick<Held, 'count'>;

const holdWords = (): Record<Row['hold'], string> => ({
  too_old: t`Older than ${{ minutes: MAX_DISCONNECT_AGE_MINUTES }} min`,
  too_many: t`More than ${{ count: MAX_DISCONNECT_BURST }} in ${{ minutes: BURST_MINUTES }} min`,
  signed_in_later: t`Connected after the change`,
  refused: t`Refused by the router`,
});

const reasonWords = (): Record<Row['reason'], string> => ({
  disabled: t`inactive`,
  expired: t`expired`,
  removed: t`removed`,
  manual: t`disconnected by hand`,
});

const columns = (): Column<Row & { index: number }>[] => [
  { key: 'name', title: t`Subscriber`, cell: ({ username }) => <bdi className="wrap-anywhere">{username}</bdi> },
  { key: 'reason', title: t`Reason`, cell: ({ reason }) => reasonWords()[reason] },
  { key: 'hold', title: t`Why it waits`, cell: ({ hold }) => holdWords()[hold] },
  { key: 'at', title: t`When`, onlyWide: true, cell: ({ ordered_at }) => dateTimeText(ordered_at) },
];

/** The disconnects that wait for an admin, with Send and Discard. */
export function HeldDisconnects({ held: { count, until, rows } }: { held: Held }) {
  const [decision, setDecision] = useState<Decision | null>(null);
  const { reasons } = useWrites();
  return (
    <>
      {until === null ? null : (
        <Banner tone="warn">
          <p role="status" className="font-semibold">
            {heldText(count)}
          </p>
          <div className="max-h-64 overflow-y-auto p-1 text-ink">
            <Table
              label={t`Waiting disconnects`}
              columns={columns()}
              rows={rows.map((row, index) => ({ ...row, index }))}
              rowKey={({ index }) => index}
            />
          </div>
          {count > rows.length ? <p>{t`Not listed: ${{ count: countText(count - rows.length) }}`}</p> : null}
          <div className="flex flex-wrap gap-2">
            {(['send', 'discard'] as const).map((action) => (
              <WriteButton
                key={action}
                reasons={reasons}
                onClick={() => {
                  setDecision({ action, until, count });
                }}
              >
                {action === 'send' ? t`Send` : t`Discard`}
              </WriteButton>
            ))}
          </div>
        </Banner>
      )}
      {decision === null ? null : (
        <SettleDialog
          decision={decision}
          onClose={() => {
            setDecision(null);
          }}
        />
      )}
    </>
  );
}

function SettleDialog({ decision: { action, until, count }, onClose }: { decision: Decision; onClose: () => void }) {
  const isSend = action === 'send';
  const { reasons } = useWrites();
  const settle = useApiAction('settleHeldDisconnects', (reply) => {
    const settled = countText(reply.count);
    toast.success(
      isSend ? t`Disconnects queued: ${{ count: settled }}` : t`Disconnects discarded: ${{ count: settled }}`,
    );
    onClose();
  });
  return (
    <ConfirmDialog
      title={
        isSend
          ? plural(count, { one: 'Send # disconnect?', other: 'Send # disconnects?' })
          : plural(count, { one: 'Discard # disconnect?', other: 'Discard # disconnects?' })
      }
      description={
        isSend
          ? t`The routers end these sessions.`
          : t`These sessions go on. The changes apply from the next connection.`
      }
      action={isSend ? t`Send` : t`Discard`}
      kind={isSend ? 'danger' : 'primary'}
      busy={settle.isPending}
      reasons={reasons}
      fault={shownFault(settle.error)}
      onConfirm={() => {
        settle.mutate({ body: { action, until } });
      }}
      onClose={onClose}
    >
      {null}
    </ConfirmDialog>
  );
}
