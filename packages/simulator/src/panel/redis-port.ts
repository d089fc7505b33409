/** What the panel does to the simulated Redis beside it. */
import type { RedisPort, RedisView } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { isMain } from '../world/admin.ts';
import type { Server, World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

const CALL_MS = 2;
/** So long the panel waits for a Redis that does not answer. */
const LIMIT_MS = 2_000;
const DOWN: RedisView = { state: 'down', linkUp: null, follows: null, alert: null, ...say('Redis does not answer.') };
const ANSWERS = say('Redis answers.');

export function createRedisPort(world: World, server: Server, process: PanelProcess): RedisPort {
  const { redis } = server;
  let view = DOWN;
  const fail = async (takesMs: number, sentence: string): Promise<never> => {
    await process.ask(takesMs, () => undefined);
    throw new Fault('REDIS_DOWN', sentence);
  };
  // A call that changes nothing takes no time. The panel makes several of them each second, and each would be two events.
  const requireUp = async (): Promise<void> => {
    if (redis.state !== 'up') await fail(redis.state === 'hung' ? LIMIT_MS : CALL_MS, DOWN.sentence);
  };
  const look = async (): Promise<RedisView> => {
    if (redis.state === 'hung') await process.ask(LIMIT_MS, () => undefined);
    if (redis.state === 'up') redis.hasUsers = redis.follows === null && isMain(server);
    view = viewOf(world, server);
    return view;
  };
  const setSource = async (address: string | null): Promise<void> => {
    await process.ask(CALL_MS, () => {
      if (redis.state !== 'up') throw new Fault('REDIS_DOWN', DOWN.sentence);
      redis.follows = address;
    });
    await look();
  };
  return {
    view: () => view,
    look,
    async ensureReplicationUsers() {
      await requireUp();
      if (redis.follows === null) redis.hasUsers = true;
    },
    async follow({ host }) {
      await requireUp();
      if (redis.follows === host) return;
      if (!mayFollow(world, server, host)) await fail(LIMIT_MS, `Redis at ${host} does not answer.`);
      await setSource(host);
    },
    async stopFollowing() {
      await requireUp();
      if (redis.follows !== null) await setSource(null);
    },
    listensBeyondLoopback: () => Promise.resolve(true),
    openToReplicas: () => Promise.resolve(null),
    pushMetric: () => Promise.resolve(),
    readMetrics: () => Promise.resolve([]),
  };
}

function viewOf(world: World, server: Server): RedisView {
  const { state, follows } = server.redis;
  if (state !== 'up') return DOWN;
  if (follows === null) return { state: 'main', linkUp: null, follows, alert: null, ...ANSWERS };
  const linkUp = mayFollow(world, server, follows);
  return { state: 'replica', linkUp, follows: `${follows}:6379`, alert: null, ...ANSWERS };
}

/** Returns whether the Redis at this address can be reached, and lets this server in. */
function mayFollow({ servers, network }: World, { id }: Server, address: string): boolean {
  const source = servers.find((each) => each.address === address);
  if (source?.machine.state !== 'running' || !network.isConnected(id, source.id)) return false;
  return source.redis.state === 'up' && source.redis.hasUsers;
}
