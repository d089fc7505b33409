import { t } from '@lingui/core/macro';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { RowButton, switchLabel } from '../row-button.tsx';
import { Said } from '../said.tsx';

type Tls = ClusterSettings['tls'];

const tones: Record<Tls, Tone> = { off: 'neutral', starting: 'warn', on: 'good', ending: 'warn' };

const states = (): Record<Tls, string> => ({
  off: t`off`,
  starting: t`being switched on`,
  on: t`on`,
  ending: t`being switched off`,
});

const meanings = (): Record<Tls, string> => ({
  off: t`Every row that main writes crosses the network in clear. Passwords in it are hashed or encrypted.`,
  starting: t`Main accepts connections without TLS until every server uses it.`,
  on: t`Main sends its rows encrypted, and only to servers of this cluster.`,
  ending: t`Main offers TLS until every server connects without it.`,
});

/** Shows whether the servers use TLS between each other, and lets an admin change that (docs/security.md#tls). */
export function TlsRow({ status }: { status: ClusterStatus }) {
  const { cluster, actions, notices } = status;
  if (cluster === null) return null;
  const { tls } = cluster.settings;
  const note = notices.find(({ code }) => code === 'tls_waiting') ?? cluster.tls_off_reason;
  const isWanted = tls === 'on' || tls === 'starting';
  return (
    <ActRow
      title={t`TLS between the servers`}
      anchor="tls"
      help={meanings()[tls]}
      act={
        <RowButton opens={isWanted ? 'tls_off' : 'tls_on'} reasons={blockedBy(actions.change_settings)}>
          {switchLabel(isWanted)}
        </RowButton>
      }
    >
      <Badge tone={tones[tls]}>{states()[tls]}</Badge>
      {note === undefined ? null : (
        <p className="text-ink">
          <Said of={note} />
        </p>
      )}
    </ActRow>
  );
}
