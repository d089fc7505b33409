import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { StatusNode } from '@proxpanel/contracts/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/status';
import { CircleHelp, Lock, MapPin, OctagonPause, Pencil, TriangleAlert, type LucideIcon } from 'lucide-react';
import { useId } from 'react';
import { Link } from 'react-router';
import { runningChange, useStatus } from '../../../api/cluster-status.ts';
import { haveVersionsThatDiffer } from '../../../api/members.ts';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { leftToRight } from '../../../stores/language.ts';
import { Badge } from '../../../ui/badge.tsx';
import { durationText } from '../../../ui/format.ts';
import { Meter } from '../../../ui/meter.tsx';
import { Ago, TimeText } from '../../../ui/server-time.tsx';
import { listText, subscribersText } from '../words.ts';
import { abilityText, doingOf, isSilent, tagOf } from './node-words.ts';

type Doing = ReturnType<typeof doingOf>['kind'];

const icons: Record<Doing, LucideIcon> = {
  writes: Pencil,
  writes_too: TriangleAlert,
  read_only: Lock,
  shut: OctagonPause,
  unknown: CircleHelp,
};

const colours: Partial<Record<Doing, string>> = { writes: 'text-good', writes_too: 'text-bad' };

/** Returns what the words of the card say. null: the server is not in the cluster any more. */
function cardOf(status: ClusterStatus, nodeId: number) {
  const node = status.nodes.find(({ id }) => id === nodeId);
  if (node === undefined) return null;
  const { is_self, is_main, display_name, address, version, clone, takes_writes, subscriber_count } = node;
  // If this server hears nothing from the other one, the other one's last figures may have changed. So the card hides them.
  const silent = isSilent(node, status);
  // During a change, the cluster may already have the term of the next main.
  const isMainsTerm = is_main && runningChange(status) === null && !silent;
  return {
    is_self,
    is_main,
    display_name,
    address,
    version,
    clone,
    takes_writes,
    subscriber_count,
    status: node.status,
    silent,
    turn: turnOf(node, status),
    term: isMainsTerm ? (status.cluster?.term ?? null) : null,
    versionsDiffer: haveVersionsThatDiffer(status),
    lastSeenAt: silent ? node.last_seen_at : null,
    wasMain: is_main || wasReplaced(node, status),
    ability: abilityText(node, status),
  };
}

type ShownServer = NonNullable<ReturnType<typeof cardOf>>;

/** Says whether the server was main when it was last seen, and has been replaced since. */
function wasReplaced({ id, last_seen_at: seenAt }: StatusNode, { operation }: ClusterStatus): boolean {
  const isLost = operation?.kind === 'automatic_failover' || operation?.kind === 'emergency_promotion';
  if (!isLost || operation.from_node_id !== id || seenAt === null) return false;
  return Date.parse(seenAt) <= Date.parse(operation.started_at);
}

/** Says what this server does in the present change of main. null: nothing. */
function turnOf(node: StatusNode, status: ClusterStatus): string | null {
  const change = runningChange(status);
  if (change === null || change.kind === 'resume_main') return null;
  if (node.id === change.from_node_id) return t`Hands over`;
  return node.id === change.to_node_id ? t`Becomes main` : null;
}

/** One server in the picture. The whole card leads to the server's page. */
export function ServerCard({ nodeId }: { nodeId: number }) {
  const titleId = useId();
  const node = useStatus((status) => cardOf(status, nodeId));
  if (node === null) return null;
  const { silent, lastSeenAt, term } = node;
  const { kind, words } = doingOf(node, silent);
  const Icon = icons[kind];
  const look = silent ? 'border-dashed border-bad-fill bg-hatched' : 'border-line bg-surface';
  return (
    <article
      aria-labelledby={titleId}
      className={`relative flex min-w-0 flex-col gap-2 self-start rounded-lg border p-3.5 hover:border-line-strong ${node.is_self ? 'border-ink-2 ring-3 ring-sunken' : look}`}
    >
      {node.is_self ? <Here /> : null}
      <div className="flex items-start justify-between gap-2">
        <h3 id={titleId} className={`min-w-0 text-lg font-semibold break-words ${silent ? 'text-muted' : ''}`}>
          <Link to={serverAddress(nodeId)} dir="auto" className="after:absolute after:inset-0 after:rounded-lg">
            {node.display_name}
          </Link>
        </h3>
        {silent ? <Silent since={lastSeenAt} /> : <Role node={node} />}
      </div>
      <p className={`flex items-center gap-2 ${silent ? 'text-muted' : ''}`}>
        <Icon aria-hidden="true" className={`size-3.5 shrink-0 ${colours[kind] ?? 'text-muted'}`} />
        {words}
      </p>
      <div className="min-h-9 text-xs text-muted">
        {lastSeenAt === null ? null : <LastSeen at={lastSeenAt} isMain={node.wasMain} />}
        <p className="break-words">
          <bdi className="font-medium text-ink-2">{node.address}</bdi> ·{' '}
          <Version version={node.version} differs={node.versionsDiffer} />
          {term === null ? null : <> · {t`term ${term}`}</>}
        </p>
        {silent ? null : (
          <p>{listText([subscribersText(node.subscriber_count), ...(node.ability === null ? [] : [node.ability])])}</p>
        )}
      </div>
      <Load nodeId={nodeId} silent={silent} />
    </article>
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
    <div className="flex flex-col gap-0.5">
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

function LastSeen({ at, isMain }: { at: string; isMain: boolean }) {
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
  return <Badge tone={tagOf(node).tone}>{tagOf(node).word}</Badge>;
}

function Silent({ since }: { since: string | null }) {
  if (since === null) return <Badge tone="bad">{t`Silent`}</Badge>;
  return (
    <Badge tone="bad">
      <TimeText read={(nowMs) => t`Silent ${{ age: durationText(nowMs - Date.parse(since)) }}`} />
    </Badge>
  );
}

function Version({ version, differs }: { version: string; differs: boolean }) {
  const text = version === 'unknown' ? t`version unknown` : t`version ${{ version: leftToRight(version) }}`;
  return <span className={differs ? 'font-medium text-warn' : ''}>{differs ? t`${text} (differs)` : text}</span>;
}
