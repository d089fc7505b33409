/**
 * The texts of a path between two servers in the topology: its state in the middle, and at each end what the server there
 * says.
 */
import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterPath } from '@proxpanel/contracts/health/paths';
import { SLOW_ANSWER_MS } from '@proxpanel/contracts/health/slow-answer';
import { agoText } from '../../../ui/format.ts';

export const pathNames: Record<ClusterPath['kind'], string> = { api: 'API', wal: 'WAL', redis: 'Redis' };

interface Ends {
  main: StatusNode;
  secondary: StatusNode;
}

/** Returns the state of the path in words. */
export function pathText({ kind, state, main, rtt_ms: rttMs }: ClusterPath, ends: Ends): string {
  switch (state) {
    case 'unknown':
      return t`unknown`;
    case 'one_way': {
      const { display_name: name } = main.works === true ? ends.main : ends.secondary;
      return kind === 'api' ? t`only ${name} hears the other` : t`only ${name} says that it works`;
    }
    case 'dead':
      return { api: t`no answer`, wal: t`nothing flows`, redis: t`link down` }[kind];
    case 'ok':
    case 'late':
      if (kind === 'wal') return ends.secondary.wal.state === 'catchup' ? t`catching up` : t`streaming`;
      if (kind === 'redis') return t`linked`;
      if (state === 'ok') return t`connected`;
      return rttMs !== null && rttMs >= SLOW_ANSWER_MS
        ? t`answers in ${{ count: rttMs.toFixed(0) }} ms`
        : t`heard late`;
  }
}

type Works = Record<Exclude<ClusterPath['kind'], 'api'>, Record<'main' | 'secondary', readonly [string, string]>>;

const works = (): Works => ({
  wal: { main: [t`sends`, t`sends nothing`], secondary: [t`receives`, t`receives nothing`] },
  redis: { main: [t`main`, t`not main`], secondary: [t`replica`, t`no link to main`] },
});

/** Returns what the server at one end of the path says about it. Only its card says how long a server has been silent. */
export function endText(path: ClusterPath, side: 'main' | 'secondary', nowMs: number): string {
  const { kind, state, [side]: end } = path;
  if (end.works === null) return t`unknown`;
  if (kind === 'api' && state === 'dead') return t`hears nothing`;
  if (kind === 'api') return end.heard_at === null ? t`never heard` : t`heard ${{ ago: agoText(end.heard_at, nowMs) }}`;
  return works()[kind][side][end.works ? 0 : 1];
}
