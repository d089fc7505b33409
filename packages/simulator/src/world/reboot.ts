/** A machine's orderly shutdown, as logind and systemd do it. */
import { cancelShutdown, prepareForShutdown } from '@proxpanel/cluster/loops/prepare-for-shutdown';
import { saveMainsEnd } from '@proxpanel/cluster/observing/save-mains-end';
import { confirmMainOff } from '@proxpanel/cluster/promotion/confirm-main-off';
import type { RebootFault } from '../schedule/reboot-fault.ts';
import { ADMIN, ask } from './admin.ts';
import { endPanel } from './power.ts';
import { nodeIdOf } from './read-membership.ts';
import type { Server, World } from './world.ts';

const INHIBITOR_MS = 30_000;
/** Between the end of the inhibitor, of the panel, of PostgreSQL and of the machine. */
const STEP_MS = 300;

export function strikeReboot(world: World, server: Server, fault: RebootFault): void {
  if (fault.kind === 'confirmed_off') {
    if (server.machine.state !== 'off') return;
    for (const other of world.servers) ask(world, other, 'a confirmation', (context) => confirmMainOff(context, ADMIN));
  } else if (fault.kind === 'shutdown_cancelled') {
    announce(world, server, () => undefined);
    server.machine.after(fault.forMs, () => ask(world, server, 'the end of a shutdown', cancelShutdown));
  } else if (server.machine.state === 'running') announce(world, server, () => powerOff(world, server, fault.forMs));
}

function announce(world: World, server: Server, goOn: () => void): void {
  const { machine, panel } = server;
  // The role returns to it as to a preferred main.
  world.placementRequests.preferredNodeIds.add(nodeIdOf(server));
  world.placementRequests.cancelledOn.clear();
  const cancel = machine.after(panel === null ? 0 : INHIBITOR_MS, goOn);
  ask(world, server, 'a shutdown', async (context) => {
    await prepareForShutdown(context);
    cancel();
    goOn();
  });
}

function powerOff(world: World, server: Server, forMs: number): void {
  const { machine, postgres } = server;
  ask(world, server, 'the end of the panel', (context) => saveMainsEnd(context, true));
  machine.after(STEP_MS, () => {
    server.disturbedMs = world.time.nowMs;
    endPanel(world, server);
  });
  machine.after(2 * STEP_MS, () => postgres.stop());
  machine.after(3 * STEP_MS, () => world.strike({ kind: 'power_cut', node: server.id, forMs }));
}
