/** A simulated server's view of its gateway and the router. */
import type { NetworkPort } from '@proxpanel/cluster/ports/network-port';
import { GATEWAY, otherAddressOf, unreachedSinceMs } from '../world/surroundings.ts';
import { localCallMs, type Server, type World } from '../world/world.ts';
import type { PanelProcess } from './panel-process.ts';

/** A silent address gets two pings, and then a connection. */
const SILENT_MS = 2_500;

export function createNetworkPort(world: World, server: Server, process: PanelProcess): NetworkPort {
  const { config, network, random } = world;
  const answers = (address: string): boolean =>
    unreachedSinceMs(world, server, address) === null && !random.chance(network.lossRate ** 2);
  return {
    ownUrls: () =>
      [server.address, ...(config.isolation?.hasOtherPath === true ? [otherAddressOf(server)] : [])].map(
        (address) => `http://${address}`,
      ),
    mayPing: () => Promise.resolve(true),
    gateways: () => Promise.resolve([GATEWAY]),
    answering(addresses) {
      const answered = addresses.filter(answers);
      return process.ask(answered.length < addresses.length ? SILENT_MS : localCallMs(world), () => answered);
    },
  };
}
