/** What a server's membership means for its FreeRADIUS (docs/radius-setup.md#a-server-that-leaves). Pure functions. */
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { isFormerMain, otherPeers } from '@proxpanel/cluster/state/membership';
import { Fault } from '@proxpanel/contracts/fault';
import { hostSchema } from '@proxpanel/contracts/primitives';
import type { DatabaseHost } from '@proxpanel/adapters/radius/radius-settings';
import type { RadiusRecord } from '@proxpanel/adapters/radius/setup/installation';

type Standing = RadiusRecord['membership'];

/** Disbanding is no departure: main has the provider's data, and the secondaries copy it until they leave. */
export function standingOf({ membership, ended_membership: ended }: NodeFile): Standing {
  if (membership === null) return ended === null ? 'none' : 'departed';
  if (membership.is_leaving === true) return 'departed';
  return membership.awaits_copy || isFormerMain(membership) ? 'none' : 'member';
}

/** Returns a text that changes whenever FreeRADIUS has to follow. */
export function membersKey(file: NodeFile): string {
  return JSON.stringify([standingOf(file), peersOf(file)]);
}

/** Returns whether FreeRADIUS shall be on, and what to remember. Only a change counts, so an admin's choice lasts. */
export function followStanding(
  recorded: Standing,
  now: Standing,
  isOn: boolean,
): { isOn: boolean; standing: Standing } {
  if (now === 'member') return { isOn: isOn || recorded === 'departed', standing: 'member' };
  if (now === 'departed' && recorded === 'member' && isOn) return { isOn: false, standing: 'departed' };
  return { isOn, standing: recorded === 'departed' && !isOn ? 'departed' : 'none' };
}

/**
 * Returns the databases of the other members.
 *
 * @throws Fault INVALID_REQUEST for an address that libpq would read as a list or as a socket.
 */
export function peersOf({ membership }: NodeFile): DatabaseHost[] {
  if (membership === null || isFormerMain(membership)) return [];
  return otherPeers(membership).map(({ address, postgres_port: port }) => {
    const host = hostSchema.safeParse(address);
    if (host.success) return { host: host.data, port };
    throw new Fault('INVALID_REQUEST', `A member's address is no host: ${JSON.stringify(address)}.`);
  });
}
