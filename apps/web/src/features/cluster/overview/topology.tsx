import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { useStatus } from '../../../api/cluster-status.ts';
import { joinAddress } from '../../../api/members.ts';
import { CLUSTER_SETTINGS } from '../../../stores/cluster-address.ts';
import { absenceOf, isSilent, shownServers } from './node-words.ts';
import { Paths } from './paths.tsx';
import { ServerCard } from './server-card.tsx';

/**
 * The servers and the paths between them, as this server sees them. Main always comes first. Each end of a bad path shows what
 * the server there says, because a cut link can look different from the two sides.
 */
export function Topology() {
  const { main, secondaries } = useStatus((status) => {
    const servers = shownServers(status);
    return { main: servers.main?.id ?? null, secondaries: servers.secondaries.map(({ id }) => id) };
  });
  if (main === null) return null;
  return (
    <div className="@container">
      <section
        aria-label={t`Servers and paths`}
        className="grid gap-y-3 rounded-lg border border-line bg-surface px-5 pt-5 pb-4 @max-3xl:p-2.5 @max-3xl:pt-4 @3xl:grid-cols-[17rem_minmax(0,1fr)]"
      >
        <ServerCard nodeId={main} />
        <div className="flex min-w-0 flex-col gap-4">
          {secondaries.map((id, index) => (
            <div key={id} className="grid gap-y-4.5 @3xl:grid-cols-[minmax(0,1fr)_17rem]">
              <div className="flex min-w-0 flex-col justify-center gap-3 @max-3xl:gap-1.5">
                {index === 0 ? <Arbiter /> : null}
                <Paths secondaryId={id} />
              </div>
              <ServerCard nodeId={id} />
            </div>
          ))}
          {secondaries.length === 0 ? <NoSecond /> : null}
        </div>
      </section>
    </div>
  );
}

/**
 * Says which server holds the lease (main's right to take writes). Without an arbiter, a cut link and a dead server look the
 * same.
 */
function Arbiter() {
  const text = useStatus(arbiterText);
  return (
    <Link
      to={`${CLUSTER_SETTINGS}#arbiter`}
      className="self-center rounded-full border border-dashed border-line-strong px-3 py-0.5 text-center text-xs text-muted hover:text-ink"
    >
      {text}
    </Link>
  );
}

function arbiterText(status: ClusterStatus): string {
  const { arbiter, nodes } = status;
  if (arbiter === null) {
    return nodes.some((node) => isSilent(node, status) && absenceOf(node, status) === null)
      ? t`No arbiter: a cut link looks the same as a dead server`
      : t`No arbiter`;
  }
  if (arbiter.state === 'away') return t`The arbiter does not answer`;
  if (arbiter.state === 'forgetful') return t`The arbiter has lost its data`;
  const holder = nodes.find((node) => node.id === arbiter.lease_node_id);
  if (holder === undefined) return t`Arbiter · no server holds the lease`;
  return t`Arbiter · ${{ name: holder.display_name }} holds the lease`;
}

function NoSecond() {
  const address = useStatus(({ server }) => joinAddress(server));
  return (
    <div className="flex flex-col justify-center rounded-lg border border-dashed border-line-strong p-4 text-ink-2 @3xl:ms-8 @3xl:flex-1">
      <p className="text-lg font-semibold text-ink">{t`No second server yet`}</p>
      <p className="mt-1">
        <Trans>
          On the other server open Settings → Cluster, choose “Join as Secondary” and give it the address{' '}
          <bdi className="font-medium text-ink">{address}</bdi> and the cluster secret.
        </Trans>
      </p>
    </div>
  );
}
