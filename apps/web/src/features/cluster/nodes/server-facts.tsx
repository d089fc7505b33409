import { t } from '@lingui/core/macro';
import type { Sentence } from '@proxpanel/contracts/primitives';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Badge, type Tone } from '../../../ui/badge.tsx';
import { Card, Fact } from '../../../ui/card.tsx';
import { countText, percentText } from '../../../ui/format.ts';
import { Said, sentenceIn } from '../said.tsx';
import { roleText } from '../words.ts';

const databaseTones: Record<ClusterStatus['database']['state'], Tone> = {
  writable: 'good',
  recovery: 'info',
  starting: 'warn',
  down: 'bad',
};

const databaseWords = (): Record<ClusterStatus['database']['state'], string> => ({
  writable: t`takes writes`,
  recovery: t`read-only replica`,
  starting: t`starting`,
  down: t`down`,
});

const redisWords = (): Record<ClusterStatus['redis']['state'], string> => ({
  main: t`main`,
  replica: t`replica`,
  down: t`down`,
});

/** Shows the role of this server, and the state of its PostgreSQL and Redis. */
export function ServerFacts({ status }: { status: ClusterStatus }) {
  const { server, database, redis, cluster, nodes, join } = status;
  const main = nodes.find((node) => node.is_main);
  return (
    <Card title={t`This server`} aside={<RoleBadge status={status} />}>
      <p className="mb-4">
        <Said of={sentenceIn(server, 'role_sentence')} />
      </p>
      <dl className="grid grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
        {cluster === null ? null : (
          <>
            <Fact label={t`Main server`}>
              <bdi>{main?.display_name ?? t`unknown`}</bdi>
            </Fact>
            <Fact label={t`Term`}>{cluster.term}</Fact>
          </>
        )}
        <Fact label={t`Address`}>{server.address}</Fact>
        <Fact label={t`Panel version`}>
          <bdi dir="ltr">{server.version}</bdi>
        </Fact>
        <Fact label={t`Subscribers`}>{countText(database.subscriber_count)}</Fact>
        <Fact label={t`CPU, memory, disk`}>
          <bdi>{percentText(status.resources.cpu_percent)}</bdi> ·{' '}
          <bdi>{percentText(status.resources.memory_percent)}</bdi> ·{' '}
          <bdi>{percentText(status.resources.disk_percent)}</bdi>
        </Fact>
        {cluster === null ? null : (
          <Fact label={t`Cluster id`} wide>
            <bdi dir="ltr" className="font-mono text-sm">
              {cluster.cluster_id}
            </bdi>
          </Fact>
        )}
      </dl>
      <div className="mt-4 grid gap-3 border-t border-line pt-4 md:grid-cols-2">
        <State
          // Show only the version number, without the text that the distribution adds after it.
          name={`PostgreSQL ${database.postgres_version?.split(' ')[0] ?? ''}`.trim()}
          tone={databaseTones[database.state]}
          word={databaseWords()[database.state]}
          said={database}
        />
        <State
          name="Redis"
          tone={redis.state === 'down' || redis.link_up === false ? 'bad' : redis.state === 'main' ? 'good' : 'info'}
          word={redisWords()[redis.state]}
          said={redis}
        />
      </div>
      {join?.finished === true ? (
        <p className="mt-4 text-sm text-muted">
          <Said of={sentenceIn(join, 'old_database_note')} />
        </p>
      ) : null}
    </Card>
  );
}

/**
 * Shows the role. A main with a read-only database is still main, not a secondary: it waits until it may take writes again
 * (docs/joining.md#after-the-join).
 */
function RoleBadge({ status }: { status: ClusterStatus }) {
  const { role, effective_role: effective } = status.server;
  if (role === 'main' && effective === 'secondary') return <Badge tone="bad">{t`main, waiting, read-only`}</Badge>;
  if (role === 'standalone' && effective === 'secondary') return <Badge tone="warn">{t`standalone, read-only`}</Badge>;
  return <Badge tone={effective === 'main' ? 'info' : 'neutral'}>{roleText(effective)}</Badge>;
}

interface StateProps {
  name: string;
  tone: Tone;
  word: string;
  said: Sentence;
}

function State({ name, tone, word, said }: StateProps) {
  return (
    <div>
      <p className="flex items-center gap-2 font-medium">
        {name} <Badge tone={tone}>{word}</Badge>
      </p>
      <p className="text-sm text-muted">
        <Said of={said} />
      </p>
    </div>
  );
}
