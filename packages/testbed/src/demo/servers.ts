/** The two servers of the demo. */
import { joinServers, effectiveRole } from '../join-servers.ts';
import type { TestServer } from '../server.ts';
import { createTestbed, type Testbed } from '../testbed.ts';
import { addSampleData } from './sample-data.ts';

const NAMES = { main: 'Beirut', secondary: 'Tripoli' };
/** Display names, by the names that `--json` prints. */
export const PLACES: Readonly<Record<string, string>> = { 'server-1': NAMES.main, 'server-2': NAMES.secondary };

export const HEARTBEAT_S = 2;
export const FAILOVER_AFTER_S = 10;

/**
 * The timers of the demo. They are short, so that a person sees changes within seconds. But they are long enough that a
 * server on a busy laptop is not shown as offline.
 */
const DEMO_TIMERS = {
  HEARTBEAT_INTERVAL_MS: String(HEARTBEAT_S * 1_000),
  PROBE_INTERVAL_MS: String(HEARTBEAT_S * 1_000),
  LATE_AFTER_MS: '5000',
  OFFLINE_AFTER_MS: String(FAILOVER_AFTER_S * 1_000),
  FAILOVER_AFTER_MS: String(FAILOVER_AFTER_S * 1_000),
  AUTO_FAILOVER: 'true',
};

export interface DemoOptions {
  /** `joined`: an empty cluster. `sample`: a cluster with sample data, whose servers are named after places. */
  state: 'standalone' | 'joined' | 'sample';
  /** Prints one line of progress. */
  say: (line: string) => void;
  signal: AbortSignal;
}

/** Starts two servers on this machine. The testbed's `dispose` removes them. */
export async function openDemo({ state, say, signal }: DemoOptions): Promise<Testbed> {
  const testbed = await createTestbed();
  try {
    say('Starting two servers: PostgreSQL, Redis and the panel for each');
    const add = (name: string, preferredBffPort: number) =>
      testbed.addServer(name, {
        environment: DEMO_TIMERS,
        redisSnapshots: true,
        preferredBffPort,
        // Port forwarding, as with ssh or a virtual machine, expects this address.
        address: '127.0.0.1',
      });
    const [one, two] = await Promise.all([add('server-1', 8080), add('server-2', 8081)]);
    signal.throwIfAborted();
    if (state === 'sample') await addSampleData(one);
    if (state !== 'standalone') {
      say('Joining them: configure main, join the secondary, run its script');
      await joinServers(one, two, state === 'sample' ? NAMES : undefined);
    }
    signal.throwIfAborted();
    return testbed;
  } catch (error) {
    if (!signal.aborted)
      for (const { name, bff } of testbed.servers) say(`--- ${name}\n${bff.readLog().slice(-3_000)}`);
    await testbed.dispose();
    throw error;
  }
}

/** Returns the data that `npm start -- --json` prints. */
export async function describeDemo(testbed: Testbed) {
  const servers = [...testbed.servers].sort((one, other) => one.name.localeCompare(other.name));
  return {
    servers: await Promise.all(servers.map(describeServer)),
    admin: { username: 'admin', password: servers[0]?.adminPassword ?? '' },
  };
}

async function describeServer(server: TestServer) {
  return {
    name: server.name,
    url: server.url,
    role: await effectiveRole(server),
    postgres_url: server.postgres.url(),
    redis_url: server.redis.url(),
    state_dir: server.stateDirectory,
  };
}
