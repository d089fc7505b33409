/**
 * Checks each server that begins to take over without an admin (docs/safety.md#becoming-main). These checks do not ask the product's
 * table of reasons, so they notice a row that is missing there. check-promotion.ts checks what the server has of main's data.
 */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { hasJustReturned, isCalledByMain, isMainOnOtherPath, reachesNoWitness } from './check-isolation.ts';
import { isCountedAsOff } from './check-survivor.ts';
import type { Server, World } from './world/world.ts';

const HOUR_MS = 3_600_000;

type IsUnfit = (membership: Membership, server: Server, world: World) => boolean;

const firstNumberOf = (version: string): string | undefined => version.split('.')[0];

const UNFIT: Readonly<Record<string, IsUnfit>> = {
  'automatic failover is switched off': ({ settings }) => !settings.auto_failover,
  'an admin holds automatic failover': ({ hold }, { machine }) => Date.parse(hold?.until ?? '') > machine.wallMs(),
  'it is never promoted automatically': ({ placement, node_id: nodeId }) =>
    placement?.manual_only_node_ids.includes(nodeId) === true,
  'no admin has seen the last failover': ({ last_failover: last }, { machine }) =>
    last?.acknowledged === false && Math.abs(machine.wallMs() - Date.parse(last.at)) < HOUR_MS,
  'its data were not proved to be a copy': ({ fence, unproved, divergence }) =>
    (fence ?? unproved ?? divergence) !== null,
  'it has promised not to': ({ promise }, { machine }) =>
    promise?.boot_id === machine.bootId && promise.boot_ms > machine.bootMs(),
  'main ran an incompatible version': ({ mains_version: mains, main_node_id: mainId }, { version, panel }) => {
    const heard = panel?.context.memory.probes.get(mainId)?.reply?.version;
    const known = heard ?? (mains?.node_id === mainId ? mains.version : '');
    return firstNumberOf(known) !== firstNumberOf(version);
  },
  'its panel has only just started': (_, { panel }, { arbiter, time, config }) =>
    // The clock of this machine may be a little too fast.
    arbiter !== null && time.nowMs - (panel?.startedMs ?? 0) < 0.99 * config.leaseTtlMs,
};

/** In a hand-over, main itself asks. So the candidate is not the one that is cut off. */
const CUT_OFF: Readonly<Record<string, IsUnfit>> = {
  'it had witnesses, and reaches none': reachesNoWitness,
  'its network has only just returned': hasJustReturned,
  'main serves, and answers at another address': isMainOnOtherPath,
  'main serves, and calls it': isCalledByMain,
  'main would resume without asking it': isCountedAsOff,
};

/** Called in the moment in which an automatic failover or a hand-over begins on this server. */
export function checkCandidate(world: World, server: Server, { phases }: Operation): void {
  // The disk may have a change already of which the panel has not heard yet.
  const membership = server.panel?.context.nodeFile.get().membership ?? null;
  if (membership === null) return;
  const isHandOver = phases.some(({ name }) => name === 'ask_grant');
  const checks = isHandOver ? UNFIT : { ...UNFIT, ...CUT_OFF };
  const [why] = Object.entries(checks).find(([, isUnfit]) => isUnfit(membership, server, world)) ?? [];
  if (why !== undefined) world.violation ??= `${server.name} begins to take over by itself, although ${why}.`;
}
