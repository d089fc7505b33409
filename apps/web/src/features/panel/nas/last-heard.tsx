import { t } from '@lingui/core/macro';
import type { HeardBy } from '@proxpanel/contracts/radius/heard-routers';
import { unknownText } from '../../../ui/format.ts';
import { Ago } from '../../../ui/server-time.tsx';
import { radiusWords } from '../../radius-words.ts';

/** When each server last heard one router. The newest is bold. */
export function LastHeard({ servers }: { servers: readonly HeardBy[] | undefined }) {
  if (servers === undefined) return <span className="text-sm text-muted">{unknownText()}</span>;
  const newestMs = Math.max(...servers.map(({ at }) => (at === null ? 0 : Date.parse(at))));
  return (
    <ul className="text-sm whitespace-nowrap">
      {servers.map(({ node_id: nodeId, name, state, at }) => {
        const isWatched = state !== 'unknown' && state !== 'not_set_up';
        const never = isWatched ? t`not yet seen` : radiusWords()[state][1];
        return (
          <li key={nodeId ?? 0} className={at !== null && Date.parse(at) === newestMs ? 'font-medium' : 'text-muted'}>
            <bdi>{name}</bdi>: {at === null ? never : <Ago at={at} />}
          </li>
        );
      })}
    </ul>
  );
}
