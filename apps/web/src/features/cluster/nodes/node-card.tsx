import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { useId } from 'react';
import { useStatus } from '../../../api/cluster-status.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useOpenDialog } from '../../../stores/cluster-address.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Fact } from '../../../ui/card.tsx';
import { bytesText, countText, dateTimeText, percentText, secondsText } from '../../../ui/format.ts';
import { ProgressBar } from '../../../ui/meter.tsx';
import { Ago } from '../../../ui/server-time.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { Said, sentenceIn } from '../said.tsx';
import { copiedText, listText, roleText } from '../words.ts';
import { StatusBadge, statusBadgeOf, VersionBadge } from '../node-badges.tsx';
import { NodeMeters } from './node-meters.tsx';
import { RemoveButton } from '../remove-button.tsx';

function walText(state: StatusNode['wal']['state']): string {
  const words: Record<StatusNode['wal']['state'], string> = {
    streaming: t`streaming`,
    catchup: t`catchup`,
    backup: t`backup`,
    none: t`none`,
    unknown: t`unknown`,
    source: t`source`,
  };
  return words[state];
}

interface NodeCardProps {
  node: StatusNode;
  /**
   * True if the server of this panel hears nothing from the shown server. Then the card hides the last figures of the shown
   * server, because they may have changed.
   */
  isSilent: boolean;
  versionsDiffer: boolean;
}

/** Shows one server of the cluster. */
export function NodeCard({ node, isSilent, versionsDiffer }: NodeCardProps) {
  const titleId = useId();
  const open = useOpenDialog();
  const change = useStatus(({ actions }) => actions.change_settings);
  const seen = isSilent ? withoutFigures(node) : node;
  return (
    <article
      aria-labelledby={titleId}
      className="flex min-w-0 flex-col gap-4 rounded-lg border border-line bg-surface p-5 max-md:p-3.5"
    >
      <div className="flex items-start justify-between gap-2">
        <div className="min-w-0">
          <div className="flex flex-wrap items-center gap-x-1">
            <h2 id={titleId} className="min-w-0 text-lg font-semibold break-words">
              <bdi>{node.display_name}</bdi>
            </h2>
            <WriteButton
              compact
              kind="quiet"
              reasons={blockedBy(change)}
              onClick={() => {
                open({ kind: 'rename_node' });
              }}
            >
              {t`Rename`}
            </WriteButton>
          </div>
          <div className="mt-1 flex flex-wrap gap-1.5">
            <StatusBadge {...statusBadgeOf(node)} />
            <Badge tone={node.is_main ? 'info' : 'neutral'}>{roleText(node.role)}</Badge>
            <VersionBadge version={node.version} differs={versionsDiffer} />
            {node.is_self ? <Badge>{t`this server`}</Badge> : null}
          </div>
        </div>
        <RemoveButton node={node} />
      </div>
      <p className="min-h-6 text-sm text-muted">
        <Said of={sentenceIn(node, 'status_reason')} />
      </p>
      {node.clone === null ? null : <CloneBar clone={node.clone} />}
      <NodeFacts node={seen} />
      <NodeMeters node={seen} />
    </article>
  );
}

function withoutFigures(node: StatusNode): StatusNode {
  return { ...node, cpu_percent: null, memory_percent: null, disk_percent: null, subscriber_count: null };
}

function NodeFacts({ node }: { node: StatusNode }) {
  return (
    <dl className="grid grid-cols-2 gap-x-4 gap-y-3 sm:grid-cols-3">
      <Fact label={t`Last seen`}>{node.last_seen_at === null ? t`never` : <Ago at={node.last_seen_at} />}</Fact>
      {node.is_main ? null : (
        <>
          <Fact label={t`Lag`} title={lagTitle(node)}>
            {lagText(node)}
          </Fact>
          <Fact label={t`Replication`}>{replicationText(node)}</Fact>
          <Position label={node.is_self ? t`WAL received` : t`WAL sent`} lsn={node.wal.sent_lsn} />
          <Position label={t`WAL replayed`} lsn={node.wal.replay_lsn} />
        </>
      )}
      <Fact label={t`Address`}>
        <a className="text-accent underline" href={node.api_url}>
          {node.address}
        </a>
      </Fact>
      <Fact label={t`Subscribers`}>{countText(node.subscriber_count)}</Fact>
      {node.slot_name === null || node.is_main ? null : (
        <Fact label={t`Slot`}>
          <bdi dir="ltr" className="font-mono text-sm">
            {node.slot_name}
          </bdi>
        </Fact>
      )}
    </dl>
  );
}

/** A position in main's WAL, for comparing with the logs of PostgreSQL. */
function Position({ label, lsn }: { label: string; lsn: string | null }) {
  if (lsn === null) return null;
  return (
    <Fact label={label}>
      <bdi dir="ltr" className="font-mono text-sm">
        {lsn}
      </bdi>
    </Fact>
  );
}

/** Returns the lag in bytes and seconds. Each of them may be unknown, which is never shown as 0. */
function lagText(node: StatusNode): string {
  const { replication_lag_bytes: bytes, replication_lag_seconds: seconds } = node;
  if (bytes === null && seconds === null) return t`unknown`;
  return `${bytesText(bytes)} · ${secondsText(seconds)}`;
}

function lagTitle(node: StatusNode): string | undefined {
  const parts = [];
  if (node.replication_lag_bytes !== null) parts.push(t`${{ count: countText(node.replication_lag_bytes) }} bytes`);
  if (node.wal.measured_at !== null) parts.push(t`measured ${{ time: dateTimeText(node.wal.measured_at) }}`);
  return parts.length === 0 ? undefined : listText(parts);
}

function replicationText({ wal }: StatusNode): string {
  const state = walText(wal.state);
  return wal.slot_active === false && wal.state !== 'unknown' ? t`${state}, slot not in use` : state;
}

function CloneBar({ clone }: { clone: NonNullable<StatusNode['clone']> }) {
  const percent = clone.percent === null ? '' : `${percentText(clone.percent)} · `;
  const text = `${percent}${copiedText(clone)}`;
  return (
    <div>
      <p className="text-sm">{t`Cloning the database (${{ phase: clone.phase }})`}</p>
      <ProgressBar label={t`Clone`} percent={clone.percent} text={text} />
    </div>
  );
}
