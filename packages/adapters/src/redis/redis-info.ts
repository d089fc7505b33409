/** Reads the fields of INFO that the cluster needs. */
import type { RedisView } from '@proxpanel/cluster/ports/ports';
import { inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import type { RedisConnection } from './redis-connection.ts';

export interface RedisInfo {
  /** A random id. Redis creates a new one at each start. */
  readonly runId: string;
  /** Such as "Redis 7.0.15". */
  readonly software: string;
  readonly source: { readonly host: string; readonly port: number } | null;
  /** Whether the connection to the source works. null on a Redis that follows no other Redis. */
  readonly linkUp: boolean | null;
  readonly syncing: boolean;
}

/** INFO has about 200 lines, and is read each second. */
const FIELDS = /^(role|run_id|redis_version|valkey_version|master_\w+):(.*)/gm;

export async function readInfo(connection: RedisConnection): Promise<RedisInfo> {
  const fields = new Map<string, string>();
  for (const [, name = '', value = ''] of String(await connection.send('INFO')).matchAll(FIELDS))
    fields.set(name, value);
  const follows = fields.get('role') === 'slave';
  const valkey = fields.get('valkey_version');
  return {
    runId: fields.get('run_id') ?? '',
    software: valkey === undefined ? `Redis ${fields.get('redis_version') ?? 'unknown'}` : `Valkey ${valkey}`,
    source: follows ? { host: fields.get('master_host') ?? '', port: Number(fields.get('master_port')) } : null,
    linkUp: follows ? fields.get('master_link_status') === 'up' : null,
    syncing: fields.get('master_sync_in_progress') === '1',
  };
}

export function viewOf(info: RedisInfo, alert: Phrase | null): RedisView {
  if (info.source === null) {
    return {
      state: 'main',
      software: info.software,
      linkUp: null,
      follows: null,
      alert,
      ...inTurn(alert ?? say('Redis answers and follows nobody.')),
    };
  }
  const follows = `${info.source.host}:${info.source.port}`;
  const link = info.linkUp
    ? say('Redis follows {follows}, and the link is up.', { follows })
    : say(
        info.syncing
          ? 'Redis follows {follows}, and copies its data.'
          : 'Redis follows {follows}, but the link is down.',
        { follows },
      );
  return {
    state: 'replica',
    software: info.software,
    linkUp: info.linkUp,
    follows,
    alert: null,
    ...link,
  };
}

export function downView(why: Phrase): RedisView {
  return { state: 'down', linkUp: null, follows: null, alert: null, ...inTurn(why) };
}
