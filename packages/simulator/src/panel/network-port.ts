/** A simulated server's view of its gateway and the router. */
import type { NetworkPort } from '@proxpanel/cluster/ports/network-port';
import { heardBy, noteWitnesses } from '../sales/heard.ts';
import { GATEWAY, otherAddressOf, unreachedSinceMs } from '../world/surroundings.ts';
import { localCallMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

/** A silent address gets two pings, and then a connection. */
const SILENT_MS = 2_500;

export function createNetworkPort(world: World, server: Server, process: PanelProcess): NetworkPort {
  const { config, network, random, time } = world;
  const answers = (address: string): boolean =>
    unreachedSinceMs(world, server, address) === null && !random.chance(network.lossRate ** 2);
  return {
    ownUrls: () =>
      [server.address, ...(config.isolation?.hasOtherPath === true ? [otherAddressOf(server)] : [])].map(
        (address) => `http://${address}`,
      ),
    mayPing: () => Promise.resolve(true),
    gateways: () => Promise.resolve([GATEWAY]),
    async answering(addresses) {
      const askedMs = time.nowMs;
      const answered = addresses.filter(answers);
      const meetsSilence = answered.length < addresses.length;
      if (meetsSilence) heardBy(process).silenceEndedMs = Infinity;
      await process.ask(meetsSilence ? SILENT_MS : localCallMs(world), () => undefined);
      noteWitnesses(process, askedMs, time.nowMs, answered.length > 0);
      return answered;
    },
  };
}
