import { t } from '@lingui/core/macro';
import type { ClusterStatus, DurabilityStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { Banner } from '../../../ui/banner.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { dateTimeText, durationText } from '../../../ui/format.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { Said } from '../said.tsx';

const tones: Record<DurabilityStatus['state'], Tone> = {
  async: 'neutral',
  sync: 'good',
  degraded: 'warn',
  stalled: 'bad',
  unknown: 'neutral',
};

const values = (): Record<DurabilityStatus['wanted'], string> => ({
  async: t`Main only`,
  sync: t`Main and a secondary`,
});

const states = (): Record<DurabilityStatus['state'], string> => ({
  async: t`async`,
  sync: t`sync`,
  degraded: t`degraded`,
  stalled: t`stalled`,
  unknown: t`unknown`,
});

interface DurabilityCardProps {
  status: ClusterStatus;
  /** The verdict above already has the button "Allow async". A second button with nearly the same name would confuse. */
  isActTold?: boolean;
}

/** Shows whether commits wait for a standby now, and lets an admin change that (docs/safety.md#durability). */
export function DurabilityCard({ status, isActTold = false }: DurabilityCardProps) {
  const open = useOpenDialog();
  const { durability, actions } = status;
  if (durability === null) return null;
  const isFailing = durability.state === 'degraded' || durability.state === 'stalled';
  return (
    <Card
      title={t`Durability`}
      anchor="durability"
      beside={<Badge tone={tones[durability.state]}>{states()[durability.state]}</Badge>}
    >
      <ActRow
        title={t`Commits wait for`}
        help={isFailing ? undefined : <State durability={durability} />}
        act={
          <>
            {isActTold ? null : (
              <ReasonedButton
                align="end"
                reasons={blockedBy(actions.change_settings)}
                onClick={() => {
                  open({ kind: 'settings', to: durability.wanted === 'sync' ? 'async' : 'sync' });
                }}
              >
                {durability.wanted === 'sync' ? t`Switch to async…` : t`Switch to sync…`}
              </ReasonedButton>
            )}
            {!isActTold && (durability.state === 'stalled' || actions.allow_async.allowed) ? (
              <ReasonedButton
                align="end"
                kind="danger"
                reasons={blockedBy(actions.allow_async)}
                onClick={() => {
                  open({ kind: 'allow_async' });
                }}
              >
                {t`Allow async…`}
              </ReasonedButton>
            ) : null}
          </>
        }
      >
        {values()[durability.state === 'degraded' ? 'async' : durability.wanted]}
      </ActRow>
      {isFailing ? (
        <div className="mt-3">
          <Banner tone={tones[durability.state]}>
            <State durability={durability} />
          </Banner>
        </div>
      ) : null}
    </Card>
  );
}

function State({ durability }: { durability: DurabilityStatus }) {
  const { since: at } = durability;
  const since =
    at === null ? null : (
      <TimeText
        className="text-sm"
        title={dateTimeText(at)}
        read={(nowMs) => t`Since ${{ duration: durationText(nowMs - Date.parse(at)) }} ago.`}
      />
    );
  return (
    <p>
      <Said of={durability} /> {since}
    </p>
  );
}
