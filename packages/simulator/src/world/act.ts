/** What people do to a server: an admin on the page, or somebody who uses psql and a shell. */
import { slotNameOf } from '@proxpanel/cluster/state/membership';
import type { ServerFault } from '../schedule/fault.ts';
import type { RebootFault } from '../schedule/reboot-fault.ts';
import { choose, hold, isMain, leave, remove } from './admin.ts';
import { copyServer } from './copy-server.ts';
import { addArbiter, configure, join } from './lifecycle.ts';
import { nodeIdOf } from './read-membership.ts';
import { strikeReboot } from './reboot.ts';
import { repair } from './repair.ts';
import type { Server, World } from './world.ts';

type OfPeople = Extract<
  ServerFault,
  {
    kind:
      | 'signal_removed'
      | 'copied'
      | RebootFault['kind']
      | 'hold'
      | 'backup_runs'
      | 'promoted_by_hand'
      | 'slots_dropped'
      | 'replay_paused'
      | 'source_set'
      | 'repaired'
      | 'chosen'
      | 'removed'
      | 'left'
      | 'configured'
      | 'joined'
      | 'arbiter_added';
  }
>;

export function act(world: World, server: Server, fault: OfPeople): void {
  const { time } = world;
  const { machine, postgres, panel } = server;
  switch (fault.kind) {
    case 'signal_removed':
      // Only on a main that its panel looks after: a secondary without this file is another server after its next start.
      if (machine.state !== 'running' || postgres.state !== 'writable' || panel?.process.state !== 'running') return;
      postgres.standbySignal = false;
      server.signalRemovedMs = time.nowMs;
      return;
    case 'shut_down':
    case 'shutdown_cancelled':
    case 'confirmed_off':
      strikeReboot(world, server, fault);
      return;
    case 'copied':
      copyServer(world, server);
      return;
    case 'hold':
      hold(world, server, fault.forMs);
      return;
    case 'promoted_by_hand':
      // An admin promotes this server on the page, and has not stopped the other main yet.
      if (isChosenNow(server)) return;
      server.isPromotedByHand ||= postgres.state === 'recovery';
      // An arbiter without data knows no newer main. So it lets a main go on that takes writes, and this person has chosen one.
      if (world.arbiter?.view.term === null && isMain(server)) world.isLossAllowed = true;
      if (world.isLossAllowed) world.protectedRecord = null;
      postgres.promote();
      return;
    case 'backup_runs':
      postgres.backupEndsMs = time.nowMs + fault.forMs;
      return;
    case 'slots_dropped':
      for (const name of postgres.slots) postgres.slots.delete(name);
      return;
    case 'replay_paused':
      postgres.pauseReplay();
      time.after(fault.forMs, () => postgres.resumeReplay());
      return;
    case 'source_set':
      setSource(world, server);
      return;
    case 'repaired':
      repair(world, server);
      return;
    case 'chosen':
      choose(world, server);
      return;
    case 'left':
      leave(world, server);
      return;
    case 'configured':
      configure(world, server);
      return;
    case 'joined':
      join(world, server);
      return;
    case 'arbiter_added':
      addArbiter(world, server, fault.forMs);
      return;
    case 'removed':
      remove(world, nodeIdOf(server));
  }
}

function isChosenNow({ panel, askedToPromote }: Server): boolean {
  if (panel !== null && askedToPromote === panel) return true;
  const operation = panel?.context.memory.operation ?? null;
  return operation?.state === 'running' && operation.kind === 'emergency_promotion';
}

/** Only on a main that its panel looks after: nothing else would notice it. */
function setSource({ servers, time }: World, server: Server): void {
  const { postgres, panel, id } = server;
  const other = servers.find((each) => each.id !== id);
  if (other === undefined || postgres.state !== 'writable' || panel?.process.state !== 'running') return;
  const login = { user: 'somebody', password: '' };
  postgres.source = { host: other.address, port: 5432, nodeId: id, slotName: slotNameOf(id), login };
  server.sourceSetMs = time.nowMs;
}
