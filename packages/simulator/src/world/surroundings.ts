/** The network beside the members' link: a gateway, a router, and a second path between the servers (docs/safety.md#isolation). */
import type { Fault } from '../schedule/fault.ts';
import type { Outage, Server, World } from './world.ts';

export const GATEWAY = '192.0.2.1';
export const ROUTER = '192.0.2.2';

export function otherAddressOf({ id }: Server): string {
  return `198.51.100.${String(id)}`;
}

export function isUnreachable({ surroundings, time }: World, { id }: Server): boolean {
  return time.nowMs < (surroundings.unreachable.get(id)?.untilMs ?? 0);
}

export function sourceAddressOf(world: World, server: Server): string {
  const hasMoved = isUnreachable(world, server) && world.surroundings.unreachable.get(server.id)?.hasMoved === true;
  return hasMoved ? otherAddressOf(server) : server.address;
}

/** Returns since when this server has not reached this witness. null: it does now. */
export function unreachedSinceMs({ surroundings, time }: World, { id }: Server, witness: string): number | null {
  const open = [surroundings.outages.get(id), surroundings.silences.get(witness)].flatMap((outage) =>
    outage !== undefined && time.nowMs < outage.untilMs ? [outage.sinceMs] : [],
  );
  return open.length === 0 ? null : Math.min(...open);
}

function extend(before: Outage | undefined, nowMs: number, forMs: number): Outage {
  if (before === undefined || before.untilMs < nowMs) return { sinceMs: nowMs, untilMs: nowMs + forMs };
  return { ...before, untilMs: Math.max(before.untilMs, nowMs + forMs) };
}

export function unplug(world: World, { node, forMs, keepsOtherPath }: Extract<Fault, { kind: 'unplugged' }>): void {
  const { network, surroundings, time, config } = world;
  const networks = keepsOtherPath ? [network] : [network, surroundings.otherPath];
  const eachWay = (change: 'cut' | 'fix'): void => {
    for (const each of networks) {
      for (let other = 0; other <= config.nodes; other += 1) {
        if (other === node) continue;
        each[change](node, other);
        each[change](other, node);
      }
    }
  };
  surroundings.outages.set(node, extend(surroundings.outages.get(node), time.nowMs, forMs));
  eachWay('cut');
  time.after(forMs, () => {
    if (time.nowMs < (surroundings.outages.get(node)?.untilMs ?? 0)) return;
    eachWay('fix');
    world.trace(time.nowMs, 'world', `server ${String(node)} has its network again`);
  });
}

export function silenceWitnesses(
  { surroundings: { silences }, time }: World,
  { onlyGateway, forMs }: Extract<Fault, { kind: 'witnesses_silent' }>,
): void {
  for (const witness of onlyGateway ? [GATEWAY] : [GATEWAY, ROUTER]) {
    silences.set(witness, extend(silences.get(witness), time.nowMs, forMs));
  }
}

export function fixSurroundings({ surroundings, time }: World): void {
  surroundings.otherPath.fixAll();
  surroundings.silences.clear();
  surroundings.unreachable.clear();
  for (const [id, outage] of surroundings.outages) {
    surroundings.outages.set(id, { ...outage, untilMs: Math.min(outage.untilMs, time.nowMs) });
  }
}
