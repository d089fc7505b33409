import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { bytesText, secondsText, unknownText } from '../../../ui/format.ts';
import { roleText, statusText } from '../../cluster/words.ts';
import { Updates } from './updates.tsx';

/** Shows the panel's version on each server, and in which order to update the servers. */
export function License({ status }: { status: ClusterStatus }) {
  const others = status.nodes.filter((node) => !node.is_self);
  return (
    <div className="flex flex-col gap-5">
      <Versions status={status} others={others} />
      <Updates
        versions={[status.server.version, ...others.map(({ version }) => version)]}
        commands={status.server.commands}
      />
      {others.length === 0 ? <UpdateAlone /> : <UpdateOrder status={status} />}
    </div>
  );
}

function Versions({ status, others }: { status: ClusterStatus; others: readonly StatusNode[] }) {
  const own = status.server;
  const differs = others.some((node) => node.version !== own.version);
  return (
    <Card
      title={t`Versions`}
      aside={
        others.length === 0 ? null : (
          <Badge tone={differs ? 'warn' : 'good'}>{differs ? t`versions differ` : t`versions are equal`}</Badge>
        )
      }
    >
      <ul aria-label={t`Versions`} className="flex flex-col divide-y divide-line">
        <VersionLine
          name={own.display_name ?? t`This server`}
          note={t`this server, ${{ role: roleText(own.role === 'standalone' ? own.role : own.effective_role) }}`}
          version={own.version}
          equal
        />
        {others.map((node) => (
          <VersionLine
            key={node.id}
            name={node.display_name}
            note={t`${{ role: roleText(node.is_main ? 'main' : node.role) }}, ${{ status: statusText(node.status) }}`}
            version={node.version}
            equal={node.version === own.version}
          />
        ))}
      </ul>
      {differs ? <p className="mt-3 text-warn">{t`Update the older server soon.`}</p> : null}
    </Card>
  );
}

function VersionLine({ name, note, version, equal }: { name: string; note: string; version: string; equal: boolean }) {
  return (
    <li className="flex flex-wrap items-center justify-between gap-2 py-2">
      <span>
        <bdi className="font-medium">{name}</bdi> <span className="text-sm text-muted">({note})</span>
      </span>
      <Badge tone={equal ? 'info' : 'warn'}>
        <bdi dir="ltr">{version}</bdi>
      </Badge>
    </li>
  );
}

function UpdateAlone() {
  return (
    <Card title={t`Updating`}>
      <p>{t`While this server is updated, the panel is away for about 30 s.`}</p>
    </Card>
  );
}

/**
 * Says in which order to update. Secondaries come first: a secondary works with an older main, and writes go on while a
 * secondary restarts.
 */
function UpdateOrder({ status }: { status: ClusterStatus }) {
  const secondaries = status.nodes.filter((node) => !node.is_main);
  const main = status.nodes.find((node) => node.is_main);
  const names = secondaries.map((node) => node.display_name).join(', ');
  const lag = secondaries.map((node) => t`${{ name: node.display_name }}: ${{ value: lagText(node) }}`).join('; ');
  return (
    <Card title={t`Order of an update`}>
      <ol className="flex list-decimal flex-col gap-2 ps-5">
        <li>{t`Update the secondary first (${names}). The main server goes on working meanwhile.`}</li>
        <li>{t`Wait until it is online again and check that it has caught up. Lag now: ${lag}.`}</li>
        <li>
          {t`Make the secondary the main server (Promote to Main), and then update ${{ name: main?.display_name ?? unknownText() }} too.`}
        </li>
        <li>{t`Compare the badges above: every server must show the same version.`}</li>
      </ol>
    </Card>
  );
}

function lagText({ replication_lag_seconds, replication_lag_bytes }: StatusNode): string {
  if (replication_lag_seconds === null && replication_lag_bytes === null) return unknownText();
  return t`${{ time: secondsText(replication_lag_seconds) }}, ${{ size: bytesText(replication_lag_bytes) }}`;
}
