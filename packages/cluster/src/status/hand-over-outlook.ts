/**
 * Tells from the members' last reports why main would keep its role at a shutdown, although the hand-over is on
 * (docs/safety.md#shutdown). The hand-over itself checks everything anew.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { ParityFacts } from '@proxpanel/contracts/health/parity';
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { inTurn, quoteServer, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { whyOff } from '@proxpanel/failover/blockers/off-or-paused';
import { sayOtherTextOrder } from '@proxpanel/failover/health/collation';

export interface HandOverMember extends Pick<ParityFacts, 'switchover_obstacle'> {
  readonly text_order?: ParityFacts['text_order'] | undefined;
  readonly name: string;
  readonly isMain: boolean;
  readonly commands: HostCommands;
  readonly version: string;
  readonly isManualOnly: boolean;
  /** See `faultIn`. */
  readonly fault: Sentence | null;
}

export interface HandOverFacts {
  readonly members: readonly HandOverMember[];
  readonly settings: Pick<ClusterSettings, 'auto_failover'>;
  /** Why no secondary would take over by itself now. null: one would, or this server cannot tell. */
  readonly takeOverBlocker: Sentence | null;
}

/** Returns a fault that keeps main from giving its role to this member without an admin. */
export function faultIn(conditions: readonly Condition[], nodeId: number): Sentence | null {
  return conditions.find((each) => each.node_id === nodeId && holdsBack(each)) ?? null;
}

/** A main serves without its Redis, so that check does not count (docs/safety.md#redis). */
function holdsBack({ severity, code, params: { checks } }: Condition): boolean {
  return severity === 'critical' || (code === 'not_ready' && !isDeepStrictEqual(checks, ['redis']));
}

/** Returns a reason that holds until an admin changes the set-up. */
export function findLastingObstacle({ members, settings }: HandOverFacts): Sentence | null {
  const [off] = whyOff(settings.auto_failover);
  if (off !== undefined) return inTurn(off);
  const main = members.find(({ isMain }) => isMain);
  if (main?.switchover_obstacle !== undefined) return quoteServer(main.name, main.switchover_obstacle);
  const others = members.filter((member) => member !== main);
  const [first] = others;
  return first !== undefined && others.every(({ isManualOnly }) => isManualOnly)
    ? say('Only an admin may promote {other}.', { other: first.name })
    : null;
}

/** Returns a reason that comes and goes: with a pause, an update, a fault, or the role. */
export function findPassingObstacle({ members, takeOverBlocker }: HandOverFacts): Sentence | null {
  const main = members.find(({ isMain }) => isMain);
  const candidates = members.filter(({ isMain, isManualOnly }) => !isMain && !isManualOnly);
  if (main === undefined || candidates.length === 0) return say('There is no other server that could become main.');
  if (main.commands.installed_by !== 'debian')
    return say('"{name}" does not have the Debian package.', { name: main.name });
  if (takeOverBlocker !== null) return inTurn(takeOverBlocker);
  const obstacles = candidates.map((candidate) => obstacleOf(main, candidate));
  return obstacles.includes(null) ? null : (obstacles[0] ?? null);
}

function obstacleOf(main: HandOverMember, candidate: HandOverMember): Sentence | null {
  if (candidate.fault !== null) return inTurn(candidate.fault);
  if (candidate.version !== main.version) {
    const values = { version: main.version, main: main.name, others_version: candidate.version, other: candidate.name };
    return say('Panel {version} on "{main}", {others_version} on "{other}".', values);
  }
  const orderOf = ({ name, text_order: order = {} }: HandOverMember) => ({ name, order });
  return sayOtherTextOrder(orderOf(main), orderOf(candidate));
}
