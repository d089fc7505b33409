import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { CircleHelp, Lock, MapPin, OctagonPause, Pencil, TriangleAlert, type LucideIcon } from 'lucide-react';
import { useId } from 'react';
import { Link } from 'react-router';
import { runningChange, useStatus } from '../../../api/cluster-status.ts';
import { haveVersionsThatDiffer, wasReplaced } from '../../../api/members.ts';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { Badge } from '../../../ui/badge.tsx';
import { durationText } from '../../../ui/format.ts';
import { Meter } from '../../../ui/meter.tsx';
import { Ago, TimeText } from '../../../ui/server-time.tsx';
import { StatusBadge, statusBadgeOf, VersionBadge } from '../node-badges.tsx';
import { RemoveButton } from '../remove-button.tsx';
import { PromoteButton } from '../promote-buttons.tsx';
import { subscribersText } from '../words.ts';
import { absenceOf, doingOf, isSilent } from './node-words.ts';
import { promotePlace } from './promote-place.ts';
import { Lag, LastSeen, Radius } from './server-lines.tsx';

type Doing = ReturnType<typeof doingOf>['kind'];

const icons: Record<Doing, LucideIcon> = {
  writes: Pencil,
  writes_too: TriangleAlert,
  hangs: TriangleAlert,
  read_only: Lock,
  shut: OctagonPause,
  unknown: CircleHelp,
};

const colours: Partial<Record<Doing, string>> = { writes: 'text-good', writes_too: 'text-bad', hangs: 'text-bad' };

/** Returns what the words of the card say. null: the server is not in the cluster any more. */
function cardOf(status: ClusterStatus, nodeId: number) {
  const node = status.nodes.find(({ id }) => id === nodeId);
  if (node === undefined) return null;
  const { is_self, is_main, display_name, address, version, remove, takes_writes, subscriber_count } = node;
  // If this server hears nothing from the other one, the other one's last figures may have changed. So the card hides them.
  const silent = isSilent(node, status);
  return {
    id: nodeId,
    is_self,
    is_main,
    display_name,
    address,
    version,
    remove,
    takes_writes,
    subscriber_count,
    mainsVerdict: is_main ? status.verdict.code : null,
    absence: absenceOf(node, status),
    badge: statusBadgeOf(node),
    silent,
    turn: turnOf(node, status),
    versionsDiffer: haveVersionsThatDiffer(status),
    lastSeenAt: silent ? node.last_seen_at : null,
    wasMain: is_main || wasReplaced(node, status),
    hasRemove: status.server.role === 'main' && !is_self && !is_main,
    hasPromote: status.promote.node_id === nodeId && promotePlace(status) === 'card',
  };
}

type ShownServer = NonNullable<ReturnType<typeof cardOf>>;

/** Says what this server does in the present role change. null: nothing. */
function turnOf(node: StatusNode, status: ClusterStatus): string | null {
  const change = runningChange(status);
  if (change === null || change.kind === 'resume_main') return null;
  if (node.id === change.from_node_id) return t`Hands over`;
  return node.id === change.to_node_id ? t`Becomes main` : null;
}

/** One server in the topology. The whole card leads to the server's page. */
export function ServerCard({ nodeId }: { nodeId: number }) {
  const titleId = useId();
  const node = useStatus((status) => cardOf(status, nodeId));
  if (node === null) return null;
  const { silent, lastSeenAt } = node;
  const { kind, words } = doingOf(node, silent);
  const Icon = icons[kind];
  const look = silent ? 'border-dashed border-bad-fill bg-hatched' : 'border-line bg-surface';
  return (
    <article
      aria-labelledby={titleId}
      className={`relative flex min-w-0 flex-col gap-1 self-start rounded-lg border px-3.5 pt-3.5 pb-2.5 hover:border-line-strong ${node.is_self ? 'border-ink-2 ring-3 ring-sunken' : look}`}
    >
      {node.is_self ? <Here /> : null}
      <div className="flex items-start justify-between gap-2">
        <h3 id={titleId} className={`min-w-0 flex-1 text-lg font-semibold break-words ${silent ? 'text-muted' : ''}`}>
          <Link to={serverAddress(nodeId)} dir="auto" className="after:absolute after:inset-0 after:rounded-lg">
            {node.display_name}
          </Link>
        </h3>
        {silent ? null : <Role node={node} />}
        {node.hasRemove ? (
          <span className="-ms-1 -me-2 flex h-5.5 items-center">
            <RemoveButton node={node} />
          </span>
        ) : null}
      </div>
      <div className="flex flex-wrap gap-1.5">
        {silent ? <Silent since={lastSeenAt} /> : <StatusBadge {...node.badge} />}
        <VersionBadge version={node.version} differs={node.versionsDiffer} />
      </div>
      <p className={`flex items-center gap-2 py-1 ${silent ? 'text-muted' : ''}`}>
        <Icon aria-hidden="true" className={`size-3.5 shrink-0 ${colours[kind] ?? 'text-muted'}`} />
        {words}
      </p>
      <Facts node={node} />
      <Load nodeId={nodeId} silent={silent} />
      {node.hasPromote ? (
        <div className="mt-1.5 mb-1">
          <PromoteButton compact className="relative w-full" />
        </div>
      ) : null}
    </article>
  );
}

function Facts({ node }: { node: ShownServer }) {
  const address = <bdi className="min-w-0 font-medium break-words text-ink-2">{node.address}</bdi>;
  if (node.silent) {
    return (
      <div className="min-h-13.5 text-xs text-muted">
        <p>{address}</p>
        {node.lastSeenAt === null ? null : <LastRole at={node.lastSeenAt} isMain={node.wasMain} />}
      </div>
    );
  }
  return (
    <div className="text-xs text-muted">
      <p className="flex flex-wrap justify-between gap-x-2">
        {address} <span>{node.subscriber_count === null ? null : subscribersText(node.subscriber_count)}</span>
      </p>
      <p className="flex justify-between gap-2">
        <LastSeen nodeId={node.id} />
        {node.is_main ? null : <Lag nodeId={node.id} />}
      </p>
      <Radius nodeId={node.id} />
    </div>
  );
}

/** How busy the server is. This changes with most polls, and the rest of the card does not. */
function Load({ nodeId, silent }: { nodeId: number; silent: boolean }) {
  const { cpu, memory, disk } = useStatus(({ nodes }) => {
    const node = silent ? undefined : nodes.find(({ id }) => id === nodeId);
    return {
      cpu: rounded(node?.cpu_percent),
      memory: rounded(node?.memory_percent),
      disk: rounded(node?.disk_percent),
    };
  });
  return (
    <div className="flex flex-col">
      <Meter label={t`CPU`} percent={cpu} />
      <Meter label={t`Mem`} percent={memory} />
      <Meter label={t`Disk`} percent={disk} />
    </div>
  );
}

/** The meter shows no decimals. So a change of 0.1 % must not render it. */
function rounded(percent: number | null | undefined): number | null {
  return percent == null ? null : Math.round(percent);
}

function LastRole({ at, isMain }: { at: string; isMain: boolean }) {
  return (
    <p>
      {isMain ? (
        <Trans>
          As last seen <Ago at={at} />: main
        </Trans>
      ) : (
        <Trans>
          As last seen <Ago at={at} />: secondary
        </Trans>
      )}
    </p>
  );
}

function Here() {
  return (
    <p className="absolute -top-3 start-3 flex items-center gap-1 rounded-sm bg-ink px-2 py-0.5 text-2xs font-medium text-surface">
      <MapPin aria-hidden="true" className="size-3" />
      {t`You are here`}
    </p>
  );
}

function Role({ node }: { node: ShownServer }) {
  if (node.turn !== null) return <Badge tone="info">{node.turn}</Badge>;
  return <Badge tone={node.is_main ? 'info' : 'neutral'}>{node.is_main ? t`Main` : t`Secondary`}</Badge>;
}

function Silent({ since }: { since: string | null }) {
  if (since === null) return <Badge tone="bad">{t`Silent`}</Badge>;
  return (
    <Badge tone="bad">
      <TimeText read={(nowMs) => t`Silent ${{ age: durationText(nowMs - Date.parse(since)) }}`} />
    </Badge>
  );
}
