import { t } from '@lingui/core/macro';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { ReasonedButton } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { Said } from '../said.tsx';

type Tls = ClusterSettings['tls'];

const tones: Record<Tls, Tone> = { off: 'neutral', starting: 'warn', on: 'good', ending: 'warn' };

const states = (): Record<Tls, string> => ({
  off: t`off`,
  starting: t`being switched on`,
  on: t`on`,
  ending: t`being switched off`,
});

const values = (): Record<Tls, string> => ({
  off: t`Not encrypted`,
  starting: t`Partly encrypted`,
  on: t`Encrypted`,
  ending: t`Partly encrypted`,
});

const meanings = (): Record<Tls, string> => ({
  off: t`Every row that main writes crosses the network in clear. Passwords in it are hashed or encrypted.`,
  starting: t`Main accepts connections without TLS until every server uses it.`,
  on: t`Main sends its rows encrypted, and only to servers of this cluster.`,
  ending: t`Main offers TLS until every server connects without it.`,
});

/** Shows whether the servers use TLS between each other, and lets an admin change that (docs/security.md#tls). */
export function TlsCard({ status }: { status: ClusterStatus }) {
  const open = useOpenDialog();
  const { cluster, actions, notices } = status;
  if (cluster === null) return null;
  const { tls } = cluster.settings;
  const waiting = notices.find(({ code }) => code === 'tls_waiting');
  const isWanted = tls === 'on' || tls === 'starting';
  return (
    <Card title={t`TLS between the servers`} anchor="tls" beside={<Badge tone={tones[tls]}>{states()[tls]}</Badge>}>
      <ActRow
        title={t`PostgreSQL, Redis, API`}
        help={meanings()[tls]}
        act={
          <ReasonedButton
            align="end"
            reasons={blockedBy(actions.change_settings)}
            onClick={() => {
              open({ kind: 'settings', to: isWanted ? 'tls_off' : 'tls_on' });
            }}
          >
            {isWanted ? t`Switch off TLS…` : t`Switch on TLS…`}
          </ReasonedButton>
        }
      >
        <p>{values()[tls]}</p>
        {waiting === undefined ? null : (
          <p className="text-ink">
            <Said of={waiting} />
          </p>
        )}
      </ActRow>
    </Card>
  );
}
