import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import type { RadiusState, RadiusStatus } from '@proxpanel/contracts/radius/status';
import { recipeServers } from '@proxpanel/contracts/radius/router-recipe';
import { usePolledStatus } from '../../../api/cluster-status.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card } from '../../../ui/card.tsx';
import { bytesText, countText, durationText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { radiusWords } from '../../radius-words.ts';
import { RecipeCard } from './recipe-card.tsx';

type Server = ReturnType<typeof recipeServers>[number] & { readonly state: RadiusState };

/** The status lists no RADIUS while no server has one. */
function serversOf(status: ClusterStatus): Server[] {
  const unlisted = status.radius?.length === 0 ? 'not_set_up' : 'unknown';
  return recipeServers(status).map((server) => ({ ...server, state: server.radius?.state ?? unlisted }));
}

/** The servers that routers ask, and the recipe that enters them into a router. */
export function RadiusServers({ routers }: { routers: readonly Nas[] | null }) {
  const status = usePolledStatus(serversOf);
  if (status.data === undefined) return <NotLoaded {...notLoaded(status)} />;
  // After a failed poll, the last measurements no longer hold.
  const rows = status.isError
    ? status.data.map((server): Server => ({ ...server, radius: null, state: 'unknown' }))
    : status.data;
  return (
    <>
      <Card title={t`RADIUS servers`}>
        <Table label={t`State of RADIUS`} columns={columns()} rows={rows} rowKey={({ address }) => address} />
      </Card>
      <RecipeCard servers={status.data} routers={routers ?? []} />
    </>
  );
}

function columns(): Column<Server>[] {
  return [
    { key: 'name', title: t`Server`, cell: ({ name }) => <bdi className="font-medium">{name}</bdi> },
    {
      key: 'state',
      title: t`State`,
      cell: ({ state }) => {
        const [tone, word] = radiusWords()[state];
        return <Badge tone={tone}>{word}</Badge>;
      },
    },
    { key: 'address', title: t`Address`, cell: ({ address }) => <Value text={address} /> },
    {
      key: 'ports',
      title: t`Ports`,
      cell: ({ ports }) => <Value text={ports === null ? '–' : [ports.authentication, ports.accounting].join(', ')} />,
    },
    { key: 'spool', title: t`Accounting spool`, cell: ({ radius }) => <Spool radius={radius} /> },
  ];
}

function Value({ text }: { text: string }) {
  return (
    <span dir="ltr" className="font-mono text-sm">
      {text}
    </span>
  );
}

function Spool({ radius }: { radius: RadiusStatus | null }) {
  if (radius?.spool == null) return '–';
  const { bytes, age_ms: ageMs, set_aside_records: count } = radius.spool;
  return (
    <span className="inline-flex flex-wrap items-center gap-2">
      {bytes === 0 ? t`Empty` : t`${{ size: bytesText(bytes) }}, waiting for ${{ age: durationText(ageMs) }}`}
      {radius.is_spool_late ? <Badge tone="warn">{t`Late`}</Badge> : null}
      {count > 0 ? <Badge tone="warn">{t`Records set aside: ${{ count: countText(count) }}`}</Badge> : null}
    </span>
  );
}
