/** Ports that are always well in this world: the disk's figures, images, DNS. */
import type { Ports } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { reachPostgres } from '../postgres/traffic.ts';
import { isMain } from '../world/admin.ts';
import { ROUTER } from '../world/surroundings.ts';
import { localCallMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

const nothing = (): Promise<void> => Promise.resolve();
const none = (): Promise<null> => Promise.resolve(null);
const PROBE_LIMIT_MS = 5_000;

type QuietPorts = Pick<Ports, 'host' | 'portProbes' | 'outside' | 'seal' | 'panelFacts' | 'panelTls' | 'uploads'>;

/** @param runScript runs rejoin.sh, and returns how it has ended. */
export function createQuietPorts(
  world: World,
  server: Server,
  process: PanelProcess,
  runScript: () => Promise<number>,
): QuietPorts {
  return {
    host: {
      cpuPercent: none,
      memoryPercent: none,
      diskUsage: none,
      certificateLife: none,
      backupSchedule: () => Promise.resolve('none'),
      isRebootPending: () => false,
      writeScript(name, text) {
        server.disk.script = text;
        return Promise.resolve(`/scripts/${name}`);
      },
      readScript: none,
      runScript,
      newestVersion: none,
      installVersion: () => process.ask(localCallMs(world), () => installVersion(world, server)),
    },
    portProbes: {
      async postgresAnswers(host) {
        const reached = reachPostgres(world, server.id, host);
        await process.ask(reached === 'silent' ? PROBE_LIMIT_MS : localCallMs(world), () => undefined);
        if (typeof reached !== 'string') return { roundTripMs: 1, tls: false };
        const cause = Object.assign(new Error(reached), { code: reached === 'refused' ? 'ECONNREFUSED' : 'ETIMEDOUT' });
        throw new Fault('MAIN_UNREACHABLE', `PostgreSQL at ${host} does not answer.`, { cause });
      },
      // No decision reads its result.
      postgresHandshake: () => Promise.resolve(),
      redisAnswers: () => Promise.resolve({ roundTripMs: 1 }),
    },
    outside: { addressesOf: () => Promise.resolve({ addresses: [], fault: null }), certificateAt: none },
    // Nobody listens here, so "sealed" is a text that says for whom it is.
    seal: {
      seal: (purpose, own, receiver, payload) =>
        Promise.resolve(JSON.stringify({ purpose, from: own.public_key, receiver, payload })),
      open(purpose, own, sender, sealed) {
        const read = JSON.parse(sealed) as { purpose: string; from: string; receiver: string; payload: unknown };
        const isMine = read.purpose === purpose && read.from === sender && read.receiver === own.public_key;
        return isMine ? Promise.resolve(read.payload) : Promise.reject(new Fault('BAD_REPLY', 'Sealed for another.'));
      },
      prove: (_secret, text) => text,
    },
    panelFacts: {
      subscriberCount: none,
      routers: () => Promise.resolve([]),
      routerAddresses: () => Promise.resolve([ROUTER]),
    },
    panelTls: { readCertificate: none, whyInClear: () => null },
    uploads: {
      list: none,
      listWhole: () => Promise.resolve([]),
      isWhole: () => Promise.resolve(false),
      readChunk: none,
      pulledBytes: () => Promise.resolve(0),
      appendPulled: nothing,
      finishPulled: () => Promise.resolve(false),
      adopt: nothing,
    },
  };
}

const RESTARTS_FOR_MS = 3_000;
const MAIN_WAITS_MS = 8_000;

/** Root's program restarts the panel. On main it first waits for the other servers, and gives main's role to one of them. */
function installVersion({ servers, time, strike }: World, server: Server): void {
  const restart = (): void => strike({ kind: 'panel_restarted', node: server.id, forMs: RESTARTS_FOR_MS });
  const other = servers.find(({ id }) => id !== server.id);
  if (!isMain(server) || other === undefined) {
    restart();
    return;
  }
  time.after(MAIN_WAITS_MS, () => strike({ kind: 'switchover', to: other.id }));
  time.after(2 * MAIN_WAITS_MS, restart);
}
