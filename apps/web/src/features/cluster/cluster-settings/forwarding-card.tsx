import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedOnAnyMember } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge } from '../../../ui/badge.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';

/** Shows whether secondaries forward the panel's writes to main, and lets an admin change that. */
export function ForwardingCard({ status }: { status: ClusterStatus }) {
  const open = useOpenDialog();
  if (status.cluster === null) return null;
  const { forward_writes: isOn, tls } = status.cluster.settings;
  const { tone, state, value } = describe(isOn, tls === 'starting');
  return (
    <Card title={t`Write forwarding`} anchor="forwarding" beside={<Badge tone={tone}>{state}</Badge>}>
      <ActRow
        title={t`Writes on a secondary`}
        help={t`With forwarding, staff and programs can use the address of any server, also during a switchover.`}
        act={
          <ReasonedButton
            align="end"
            reasons={blockedOnAnyMember(status.actions.change_settings)}
            onClick={() => {
              open({ kind: 'settings', to: isOn ? 'forward_off' : 'forward_on' });
            }}
          >
            {isOn ? t`Switch off forwarding…` : t`Switch on forwarding…`}
          </ReasonedButton>
        }
      >
        {value}
      </ActRow>
    </Card>
  );
}

function describe(isOn: boolean, waitsForTls: boolean) {
  if (!isOn) return { tone: 'neutral', state: t`off`, value: t`Refused` } as const;
  if (!waitsForTls) return { tone: 'good', state: t`on`, value: t`Forwarded to main` } as const;
  return { tone: 'warn', state: t`being switched on`, value: t`Waiting for TLS` } as const;
}
