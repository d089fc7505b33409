/** A machine's orderly shutdown, as systemd does it. */
import { prepareForShutdown } from '@proxpanel/cluster/loops/prepare-for-shutdown';
import { saveMainsEnd } from '@proxpanel/cluster/observing/save-mains-end';
import { confirmMainOff } from '@proxpanel/cluster/promotion/confirm-main-off';
import { startPanel } from '../panel/start-panel.ts';
import type { RebootFault } from '../schedule/reboot-fault.ts';
import { ADMIN, ask } from './admin.ts';
import { endPanel } from './power.ts';
import { nodeIdOf } from './read-membership.ts';
import type { Server, World } from './world.ts';

/** packaging/debian/stop-at-shutdown.sh */
const KILL_AFTER_MS = 30_000;
/** Between the end of the hand-over, of the panel, of PostgreSQL and of the machine. */
const STEP_MS = 300;

export function strikeReboot(world: World, server: Server, fault: RebootFault): void {
  if (fault.kind === 'confirmed_off') {
    if (server.machine.state !== 'off') return;
    for (const other of world.servers) ask(world, other, 'a confirmation', (context) => confirmMainOff(context, ADMIN));
    return;
  }
  const { machine, postgres } = server;
  if (machine.state !== 'running' || server.stoppingBootId === machine.bootId) return;
  server.stoppingBootId = machine.bootId;
  stopPanel(world, server, () => {
    if (fault.kind === 'shutdown_cancelled') {
      machine.after(fault.forMs, () => {
        server.stoppingBootId = undefined;
        startPanel(world, server);
      });
      return;
    }
    machine.after(STEP_MS, () => postgres.stop());
    machine.after(2 * STEP_MS, () => world.strike({ kind: 'power_cut', node: server.id, forMs: fault.forMs }));
  });
}

function stopPanel(world: World, server: Server, goOn: () => void): void {
  const { machine, panel } = server;
  // The role returns to it as to a preferred main.
  world.placementRequests.preferredNodeIds.add(nodeIdOf(server));
  world.placementRequests.cancelledOn.clear();
  const end = (): void => {
    server.disturbedMs = world.time.nowMs;
    endPanel(world, server);
    goOn();
  };
  const cancelKill = machine.after(panel === null ? STEP_MS : KILL_AFTER_MS, end);
  ask(world, server, 'a shutdown', async (context) => {
    await prepareForShutdown(context);
    cancelKill();
    machine.after(STEP_MS, end);
    await saveMainsEnd(context, true);
  });
}
