import { t } from '@lingui/core/macro';
import type { ClusterStatus, DurabilityStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { dateTimeText, durationText } from '../../../ui/format.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { RowButton } from '../row-button.tsx';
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

function waitsForText({ state, wanted, confirmed_writes_safe: isSafe }: DurabilityStatus): string {
  if (state === 'async' && wanted === 'async' && isSafe === true) return t`Main; sales wait for a secondary too`;
  return values()[state === 'degraded' ? 'async' : wanted];
}

const states = (): Record<DurabilityStatus['state'], string> => ({
  async: t`async`,
  sync: t`sync`,
  degraded: t`degraded`,
  stalled: t`stalled`,
  unknown: t`unknown`,
});

interface DurabilityProps {
  status: ClusterStatus;
}

/** Shows whether commits wait for a standby now, and lets an admin change that (docs/safety.md#durability). */
export function DurabilityRow({ status }: DurabilityProps) {
  const { durability, actions } = status;
  if (durability === null) return null;
  const isFailing = durability.state === 'degraded' || durability.state === 'stalled';
  return (
    <ActRow
      title={t`Commits wait for`}
      anchor="durability"
      help={isFailing ? undefined : <State durability={durability} />}
      act={
        <>
          <RowButton
            opens={durability.wanted === 'sync' ? 'async' : 'sync'}
            reasons={blockedBy(actions.change_settings)}
          >
            {durability.wanted === 'sync' ? t`Switch to async…` : t`Switch to sync…`}
          </RowButton>
          {durability.state === 'stalled' || actions.allow_async.allowed ? (
            <RowButton opens={{ kind: 'allow_async' }} reasons={blockedBy(actions.allow_async)}>
              {t`Allow async…`}
            </RowButton>
          ) : null}
        </>
      }
    >
      {waitsForText(durability)} <Badge tone={tones[durability.state]}>{states()[durability.state]}</Badge>
      {isFailing ? <State durability={durability} /> : null}
    </ActRow>
  );
}

/** The same row for the Overview, while commits are stalled. */
export function DurabilityCard(props: DurabilityProps) {
  return (
    <Card title={t`Durability`}>
      <DurabilityRow {...props} />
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
