/** Makes the planned faults of a schedule happen. `../schedule/fault.ts` lists them. */
import { extendLeaseForRestart } from '@proxpanel/cluster/lease/planned-restart';
import { describeFault, place, type Fault, type ServerFault, type Trap } from '../schedule/fault.ts';
import { startPanel } from '../panel/start-panel.ts';
import { trickle } from '../postgres/traffic.ts';
import { act } from './act.ts';
import { demote, hold, installUpdate, makeMain, setDurability } from './admin.ts';
import { press } from './buttons.ts';
import { disband } from './lifecycle.ts';
import { changePlacementOnMain } from './placement.ts';
import { boot, cutPower, endPanel, hangPanel, wake } from './power.ts';
import { killRedis } from './redis.ts';
import { setBack } from './roll-back.ts';
import { silenceWitnesses, unplug } from './surroundings.ts';
import { serverOf, type Server, type World } from './world.ts';

/** These keep no server from hearing another one, and so give no exemption. A trap disturbs only when it strikes. */
const HARMLESS: ReadonlySet<Fault['kind']> = new Set([
  ...(['trap', 'at_call', 'at_sale', 'hold', 'updated', 'clock_jumps', 'archiver_hangs', 'update_installed'] as const),
  ...([
    'switchover',
    'sync_switched',
    'slots_dropped',
    'signal_removed',
    'source_set',
    'redis_away',
    'backup_runs',
    'copied',
    'pressed',
    'placement',
    'small_wal_disks',
    'confirmed_off',
  ] as const),
]);

/** These disturb only the server that they hit. */
const LOCAL: ReadonlySet<Fault['kind']> = new Set([
  ...(['panel_killed', 'panel_restarted', 'panel_hung', 'suspended', 'power_cut', 'database_killed'] as const),
  ...(['disk_hangs', 'disk_full', 'receives_slowly', 'replay_paused', 'promoted_by_hand', 'limits_raised'] as const),
  ...(['backend_killed', 'no_room', 'shut_down', 'shutdown_cancelled'] as const),
]);

export function strike(world: World, fault: Fault): void {
  if (!HARMLESS.has(fault.kind)) {
    const disturbed = 'node' in fault && LOCAL.has(fault.kind) ? serverOf(world, fault.node) : world;
    const disturb = (): void => {
      disturbed.disturbedMs = world.time.nowMs;
    };
    disturb();
    // Its end disturbs too: the moment itself, and what begins in this moment.
    if ('forMs' in fault) for (const moreMs of [0, 1]) world.time.after(fault.forMs + moreMs, disturb);
  }
  world.trace(world.time.nowMs, 'world', describeFault(fault));
  if ('node' in fault) strikeServer(world, serverOf(world, fault.node), fault);
  else strikeWorld(world, fault);
}

function strikeWorld(world: World, fault: Exclude<Fault, ServerFault>): void {
  const { time, network, etcd } = world;
  switch (fault.kind) {
    case 'cut':
      cut(world, fault);
      return;
    case 'slow':
      network.slowDown(fault.from, fault.to, fault.byMs);
      time.after(fault.forMs, () => network.slowDown(fault.from, fault.to, 0));
      return;
    case 'witnesses_silent':
      silenceWitnesses(world, fault);
      return;
    case 'lossy':
      network.lossRate = fault.rate;
      time.after(fault.forMs, () => (network.lossRate = 0));
      return;
    case 'switchover':
      makeMain(world, fault.to);
      return;
    case 'disbanded':
      disband(world);
      return;
    case 'demoted':
      demote(world, fault.forMs);
      return;
    case 'pressed':
      press(world, fault.button);
      return;
    case 'placement':
      changePlacementOnMain(world, fault);
      return;
    case 'small_wal_disks':
      for (const { postgres } of world.servers) postgres.walDisk.sizeBytes = fault.sizeBytes;
      return;
    case 'update_installed':
      installUpdate(world);
      return;
    case 'sync_switched':
      setDurability(world, fault.on);
      return;
    case 'arbiter_forgets':
      etcd.erase();
      return;
    case 'arbiter_restored': {
      const { current, view } = etcd;
      time.after(fault.afterMs, () => current.replaceBy(view));
      return;
    }
    case 'arbiter_down':
      etcd.isUp = false;
      time.after(fault.forMs, () => etcd.start());
  }
}

function cut({ network, time, trace }: World, { from, to, oneWay, forMs }: Extract<Fault, { kind: 'cut' }>): void {
  network.cut(from, to);
  if (!oneWay) network.cut(to, from);
  time.after(forMs, () => {
    network.fix(from, to);
    if (!oneWay) network.fix(to, from);
    trace(time.nowMs, 'world', `the link between ${place(from)} and ${place(to)} is whole again`);
  });
}

const HOLD_IS_SET_MS = 200;
/** Within this time, main's panel puts back a standby.signal that somebody has removed. */
const SIGNAL_IS_BACK_MS = 2_000;
/** Within this time, main's panel empties a primary_conninfo that somebody has set. */
const SOURCE_IS_EMPTY_MS = 3_000;
/** So long the panel needs to write standby.signal after a promotion. Nothing can be done about a power cut in this moment. */
const SIGNAL_IS_WRITTEN_MS = 60;

/** No fault hits a server in the few moments in which no rule can protect it. The README lists them. */
function spareShortMoments({ time }: World, server: Server): void {
  const { postgres } = server;
  // PostgreSQL has removed the file itself, a moment ago. A panel empties the source before it promotes, so if there is one, a
  // person has promoted this server. Then it comes up writable, and its panel shuts it.
  const isByPanel = postgres.source === null;
  if (isByPanel && time.nowMs - postgres.promotedMs < SIGNAL_IS_WRITTEN_MS) postgres.standbySignal = true;
  // Who removes this file and stops the server at once wants a server that comes up writable. No rule forbids that.
  if (time.nowMs - server.signalRemovedMs < SIGNAL_IS_BACK_MS) postgres.standbySignal = true;
  // Nobody can empty it sooner, and a main that crashes now follows whoever stands there.
  if (time.nowMs - server.sourceSetMs < SOURCE_IS_EMPTY_MS) postgres.source = null;
}

function strikeServer(world: World, server: Server, fault: ServerFault): void {
  const { time } = world;
  const { machine, postgres } = server;
  spareShortMoments(world, server);
  switch (fault.kind) {
    case 'panel_killed':
      endPanel(world, server);
      time.after(fault.forMs, () => startPanel(world, server));
      return;
    case 'panel_restarted':
      restartPanel(world, server, fault.forMs, fault.withoutHold !== true);
      return;
    case 'panel_hung':
      hangPanel(world, server, fault.forMs);
      return;
    case 'suspended':
      machine.suspend();
      time.after(fault.forMs, () => wake(world, server));
      return;
    case 'power_cut':
      if (machine.state === 'off') return;
      cutPower(world, server, fault.losesWrites ?? 0);
      time.after(fault.forMs, () => boot(world, server));
      return;
    case 'unplugged':
      unplug(world, fault);
      return;
    case 'unreachable':
      world.surroundings.unreachable.set(server.id, { untilMs: time.nowMs + fault.forMs, hasMoved: fault.hasMoved });
      return;
    case 'set_back':
      setBack(world, server, fault.afterMs);
      return;
    case 'database_killed':
      postgres.kill();
      time.after(fault.forMs, () => machine.state === 'running' && postgres.start());
      return;
    case 'backend_killed':
      if (machine.state === 'running' && !postgres.isStopping) postgres.crashBackend();
      return;
    case 'redis_away':
      stopRedis(server, fault);
      return;
    case 'disk_hangs':
      server.diskHangsUntilMs = time.nowMs + fault.forMs;
      return;
    case 'disk_full':
      fillDisk(world, server, fault);
      return;
    case 'no_room':
      if (postgres.noRoom === null) server.noRoomSinceMs = time.nowMs;
      postgres.noRoom = fault.restart;
      time.after(fault.forMs, () => (postgres.noRoom = null));
      return;
    case 'archiver_hangs':
      postgres.archiverHangsSinceMs ??= time.nowMs;
      time.after(fault.forMs, () => postgres.goOnArchiving());
      return;
    case 'limits_raised':
      postgres.fallBehindLimits();
      return;
    case 'clock_jumps':
      machine.moveWallClock(fault.byMs);
      return;
    case 'updated':
      server.version = fault.version;
      return;
    case 'receives_slowly':
      server.receivesNothing = true;
      time.after(fault.forMs, () => (server.receivesNothing = false));
      if (fault.trickles) trickle(world, server);
      return;
    case 'trap':
    case 'at_call':
    case 'at_sale':
      layTrap(server, fault);
      return;
    default:
      act(world, server, fault);
  }
}

/** A trap strikes when the server has come to a step of an operation, to a call, or to a sale. */
function layTrap(server: Server, fault: Trap): void {
  const its = trappedFault(fault);
  if (fault.kind === 'trap') server.trap = { step: fault.step, fault: its };
  else if (fault.kind === 'at_sale') server.saleTrap = its;
  else server.callTrap = { calls: fault.calls, isSent: fault.isSent, fault: its };
}

function trappedFault({ then: kind, node, forMs }: Trap): Fault {
  if (kind === 'switchover') return { kind, to: node };
  const its = { kind, node, forMs };
  return its;
}

function stopRedis({ machine, redis }: Server, { hangs, forMs }: Extract<Fault, { kind: 'redis_away' }>): void {
  if (hangs && redis.state === 'up') redis.state = 'hung';
  else killRedis(redis);
  machine.after(forMs, () => (redis.state = 'up'));
}

function fillDisk(
  { time }: World,
  server: Server,
  { forMs, hitsDatabase }: Extract<Fault, { kind: 'disk_full' }>,
): void {
  const { postgres, machine } = server;
  server.isDiskFull = true;
  if (hitsDatabase) {
    postgres.isDiskFull = true;
    postgres.kill();
  }
  time.after(forMs, () => {
    server.isDiskFull = false;
    postgres.isDiskFull = false;
    if (machine.state === 'running') postgres.start();
  });
}

/** A panel that ends in order first asks the arbiter for a longer lease. */
function restartPanel(world: World, server: Server, forMs: number, isHeld: boolean): void {
  if (isHeld) hold(world, server, forMs + 10_000);
  world.time.after(isHeld ? HOLD_IS_SET_MS : 0, () => {
    const { panel, machine } = server;
    // Nobody can restart a panel whose machine sleeps.
    if (panel === null || machine.state !== 'running') return;
    void extendLeaseForRestart(panel.context, false).then(() => {
      if (server.panel === panel) endPanel(world, server);
      world.time.after(forMs, () => startPanel(world, server));
    });
  });
}
