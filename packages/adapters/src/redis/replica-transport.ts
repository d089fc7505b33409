/**
 * Makes the local Redis follow main's Redis directly, or through the TLS between the panels (docs/security.md#tls). Redis connects to
 * a port of this machine then, so this file also keeps the name of the server behind this port.
 */
import type { RedisSource } from '@proxpanel/cluster/ports/ports';
import type { RedisTunnel } from '@proxpanel/cluster/ports/shared/panel-tls';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { followSource } from './follow-source.ts';
import { readInfo, type RedisInfo } from './redis-info.ts';

const LOCAL = '127.0.0.1';
/** Redis tries every second. After this time without an attempt, it does not reach this panel. */
const SILENT_LIMIT_MS = 10_000;

interface Way {
  readonly tunnel: RedisTunnel;
  /** The local port, and the Redis behind it. null: none yet. */
  used: { readonly port: number; readonly source: Pick<RedisSource, 'host' | 'port'> } | null;
  /** Redis runs on another machine, or in a container with a network of its own. */
  isOutOfReach: boolean;
  /** Redis has followed through the tunnel. So it is only silent because it has restarted, or loads its data. */
  hasReached: boolean;
  /** Returns the same facts, with the other server's address in place of the tunnel's. */
  named(info: RedisInfo): RedisInfo;
}

export function createWay(tunnel: RedisTunnel): Way {
  return {
    tunnel,
    used: null,
    isOutOfReach: false,
    hasReached: false,
    named(info) {
      const isUsed = this.used !== null && info.source?.host === LOCAL && info.source.port === this.used.port;
      return isUsed && this.used !== null ? { ...info, source: this.used.source } : info;
    },
  };
}

/** See `RedisPort.follow`. Throws NOT_AVAILABLE if Redis does not reach this panel. It then follows main without TLS. */
export async function followByWay(
  parts: Parameters<typeof followSource>[0],
  way: Way,
  { host, port, login, panelUrl }: RedisSource,
): Promise<void> {
  const name = `${host}:${String(port)}`;
  const directly = () => followSource(parts, { host, port, login, name });
  if (panelUrl === null) {
    await directly();
    way.isOutOfReach = false;
    way.tunnel.close();
    return;
  }
  if (!way.isOutOfReach) {
    const local = await way.tunnel.portTowards(panelUrl);
    way.used = { port: local, source: { host, port } };
    try {
      await followSource(parts, { host: LOCAL, port: local, login, name });
    } catch (error) {
      const why = way.tunnel.fault();
      if (!(error instanceof Fault) || error.code !== 'MAIN_UNREACHABLE' || why === null) throw error;
      const sentence = say('Redis at {name} cannot be reached by TLS: {why}.', { name, why });
      throw new Fault('MAIN_UNREACHABLE', sentence, { cause: error });
    }
    const { linkUp } = await readInfo(parts.connection);
    way.hasReached ||= linkUp === true;
    way.isOutOfReach = !way.hasReached && linkUp === false && way.tunnel.silentForMs() > SILENT_LIMIT_MS;
    if (!way.isOutOfReach) return;
  }
  await directly();
  throw new Fault(
    'NOT_AVAILABLE',
    say('Redis does not reach this panel at 127.0.0.1, so it follows main without TLS.'),
  );
}
