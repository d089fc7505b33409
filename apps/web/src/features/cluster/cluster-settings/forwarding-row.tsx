import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedOnAnyMember } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge } from '../../../ui/badge.tsx';
import { RowButton, switchLabel } from '../row-button.tsx';

/** Shows whether secondaries forward the panel's writes to main, and lets an admin change that. */
export function ForwardingRow({ status }: { status: ClusterStatus }) {
  if (status.cluster === null) return null;
  const { forward_writes: isOn, tls } = status.cluster.settings;
  const { tone, state } = describe(isOn, tls === 'starting');
  return (
    <ActRow
      title={t`Write forwarding`}
      anchor="forwarding"
      help={t`With forwarding, staff and programs can use the address of any server, also during a switchover.`}
      act={
        <RowButton
          opens={isOn ? 'forward_off' : 'forward_on'}
          reasons={blockedOnAnyMember(status.actions.change_settings)}
        >
          {switchLabel(isOn)}
        </RowButton>
      }
    >
      <Badge tone={tone}>{state}</Badge>
    </ActRow>
  );
}

function describe(isOn: boolean, waitsForTls: boolean) {
  if (!isOn) return { tone: 'neutral', state: t`off` } as const;
  if (!waitsForTls) return { tone: 'good', state: t`on` } as const;
  return { tone: 'warn', state: t`Waiting for TLS` } as const;
}
