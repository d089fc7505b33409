/** The faults of a schedule as data: what goes wrong, and what people do. */
import type { RestartWithoutRoom } from '../postgres/postgres.ts';
import type { StepName } from '@proxpanel/failover/operations/plans';
import { durationInWords } from '@proxpanel/contracts/messages/say';
import { describePlacement, type PlacementFault } from './placement-fault.ts';
import { describeReboot, type RebootFault } from './reboot-fault.ts';

export type Fault =
  /** Stops messages from server `from` to server `to`, or in both directions. 0 is the arbiter. */
  | {
      readonly kind: 'cut';
      readonly from: number;
      readonly to: number;
      readonly oneWay: boolean;
      readonly forMs: number;
    }
  /** Messages from server `from` to server `to` arrive so much later. 0 is the arbiter. */
  | {
      readonly kind: 'slow';
      readonly from: number;
      readonly to: number;
      readonly byMs: number;
      readonly forMs: number;
    }
  /** The server reaches no witness and no member, unless it keeps the members' other addresses. */
  | { readonly kind: 'unplugged'; readonly node: number; readonly keepsOtherPath: boolean; readonly forMs: number }
  /** No connection reaches this server's usual address, but its own calls work. `hasMoved`: they come from its other address. */
  | { readonly kind: 'unreachable'; readonly node: number; readonly hasMoved: boolean; readonly forMs: number }
  | { readonly kind: 'witnesses_silent'; readonly onlyGateway: boolean; readonly forMs: number }
  | { readonly kind: 'lossy'; readonly rate: number; readonly forMs: number }
  | { readonly kind: 'arbiter_down'; readonly forMs: number }
  | { readonly kind: 'arbiter_forgets' }
  /** Somebody saves the arbiter's data now, and puts them back after this time. */
  | { readonly kind: 'arbiter_restored'; readonly afterMs: number }
  | { readonly kind: 'panel_killed'; readonly node: number; readonly forMs: number }
  /** An admin holds automatic failover and restarts the panel in order, for example for an update. */
  | { readonly kind: 'panel_restarted'; readonly node: number; readonly forMs: number; readonly withoutHold?: true }
  | { readonly kind: 'panel_hung'; readonly node: number; readonly forMs: number }
  | { readonly kind: 'suspended'; readonly node: number; readonly forMs: number }
  /** `losesWrites`: how many of the last writes are lost, although the disk had reported them as written. */
  | { readonly kind: 'power_cut'; readonly node: number; readonly forMs: number; readonly losesWrites?: number }
  /** Somebody takes a snapshot of this virtual machine now, and sets the machine back to it after this time. */
  | { readonly kind: 'set_back'; readonly node: number; readonly afterMs: number }
  /** Somebody starts a copy of this virtual machine at another address. */
  | { readonly kind: 'copied'; readonly node: number }
  | { readonly kind: 'database_killed'; readonly node: number; readonly forMs: number }
  /** One process of PostgreSQL crashes, and the postmaster restarts all others. */
  | { readonly kind: 'backend_killed'; readonly node: number }
  /** Redis does not answer for so long. If it does not hang, it was killed, and starts without its settings. */
  | { readonly kind: 'redis_away'; readonly node: number; readonly hangs: boolean; readonly forMs: number }
  /** Somebody takes a backup of this PostgreSQL. */
  | { readonly kind: 'backup_runs'; readonly node: number; readonly forMs: number }
  | { readonly kind: 'signal_removed'; readonly node: number }
  /** The command that archives WAL hangs for so long. A stop of PostgreSQL waits for it. */
  | { readonly kind: 'archiver_hangs'; readonly node: number; readonly forMs: number }
  /** Somebody raises max_connections on main, but not on this standby. */
  | { readonly kind: 'limits_raised'; readonly node: number }
  /** Nothing is written in STATE_DIR for so long. Its panel runs on, and so does PostgreSQL, which has another disk. */
  | { readonly kind: 'disk_hangs'; readonly node: number; readonly forMs: number }
  /** Nothing can be written in STATE_DIR for so long. If PostgreSQL has the same disk, it ends, and does not start before. */
  | { readonly kind: 'disk_full'; readonly node: number; readonly hitsDatabase: boolean; readonly forMs: number }
  /** PostgreSQL's disk is full for so long, and it runs on. */
  | { readonly kind: 'no_room'; readonly node: number; readonly restart: RestartWithoutRoom; readonly forMs: number }
  | { readonly kind: 'clock_jumps'; readonly node: number; readonly byMs: number }
  | { readonly kind: 'hold'; readonly node: number; readonly forMs: number }
  | { readonly kind: 'updated'; readonly node: number; readonly version: string }
  /** The connection lives, but brings no WAL. `trickles`: it brings one record now and then. */
  | { readonly kind: 'receives_slowly'; readonly node: number; readonly forMs: number; readonly trickles?: true }
  /** An admin makes server `to` main. Nothing happens if there is no main at that time. */
  | { readonly kind: 'switchover'; readonly to: number }
  | { readonly kind: 'removed'; readonly node: number }
  /** An admin says that this server is main. */
  | { readonly kind: 'chosen'; readonly node: number }
  /** An admin makes main read-only, and opens it again after this time. */
  | { readonly kind: 'demoted'; readonly forMs: number }
  /** An admin lets this secondary leave the cluster. */
  | { readonly kind: 'left'; readonly node: number }
  | { readonly kind: 'disbanded' }
  /** After a disbanding, an admin makes this server main of a new cluster. */
  | { readonly kind: 'configured'; readonly node: number }
  /** An admin lets this server join main, and runs setup_replica.sh. */
  | { readonly kind: 'joined'; readonly node: number }
  /** An admin sets ARBITER_URL on this server, and restarts its panel. */
  | { readonly kind: 'arbiter_added'; readonly node: number; readonly forMs: number }
  /** An admin runs rejoin.sh on this server. */
  | { readonly kind: 'repaired'; readonly node: number }
  /** The fault `then` hits this server when its next operation reaches the step `step`. */
  | {
      readonly kind: 'trap';
      readonly node: number;
      readonly step: StepName;
      readonly then: TrapKind;
      readonly forMs: number;
    }
  /** The fault `then` hits this server at the given call of its panel, before or after the call is sent. */
  | {
      readonly kind: 'at_call';
      readonly node: number;
      readonly calls: number;
      readonly isSent: boolean;
      readonly then: TrapKind;
      readonly forMs: number;
    }
  /** The fault `then` hits this server when its next sale has begun to wait. */
  | { readonly kind: 'at_sale'; readonly node: number; readonly then: TrapKind; readonly forMs: number }
  /** Somebody runs pg_promote on this server. */
  | { readonly kind: 'promoted_by_hand'; readonly node: number }
  /** Somebody drops the replication slots of this server. */
  | { readonly kind: 'slots_dropped'; readonly node: number }
  /** Somebody runs pg_wal_replay_pause on this standby, and later pg_wal_replay_resume. */
  | { readonly kind: 'replay_paused'; readonly node: number; readonly forMs: number }
  /** Somebody writes the address of another server into primary_conninfo of this main. */
  | { readonly kind: 'source_set'; readonly node: number }
  | PlacementFault
  | RebootFault
  /** From now on, each server has only so much space for WAL. */
  | { readonly kind: 'small_wal_disks'; readonly sizeBytes: number }
  | { readonly kind: 'sync_switched'; readonly on: boolean }
  | { readonly kind: 'pressed'; readonly button: Button }
  /** An admin installs a new version on all servers. */
  | { readonly kind: 'update_installed' };

export type Button =
  | 'rehearse'
  | 'allow_async'
  | 'rotate_secret'
  | 'add_rows'
  | 'go_back'
  | 'rejoin'
  | 'resume'
  | 'sell_anyway';

/** A fault of one server. */
export type ServerFault = Extract<Fault, { readonly node: number }>;

export type Trap = Extract<Fault, { readonly then: TrapKind }>;

/** What may wait for a server at a certain step or call: a fault, or an admin who does something at the worst moment. */
export type TrapKind =
  | 'panel_killed'
  | 'panel_hung'
  | 'suspended'
  | 'power_cut'
  | 'database_killed'
  | 'disk_hangs'
  | 'replay_paused'
  | 'promoted_by_hand'
  | 'hold'
  | 'removed'
  | 'chosen'
  | 'switchover';

export interface PlannedFault {
  readonly atMs: number;
  readonly fault: Fault;
}

const BY_HAND = {
  signal_removed: 'removes standby.signal from',
  source_set: 'sets primary_conninfo on',
  copied: 'starts a copy of',
  backend_killed: 'kills one process of PostgreSQL on',
  slots_dropped: 'drops the replication slots of',
  limits_raised: 'raises max_connections on main, but not on',
} as const;

/** Describes a fault in one line, for a reader who does not know the code. */
export function describeFault(fault: Fault): string {
  const time = 'forMs' in fault ? ` for ${durationInWords(fault.forMs)}` : '';
  const server = 'node' in fault ? `server ${String(fault.node)}` : '';
  switch (fault.kind) {
    case 'cut':
      return describeCut(fault, time);
    case 'slow':
      return `messages from ${place(fault.from)} to ${place(fault.to)} arrive ${durationInWords(fault.byMs)} later${time}`;
    case 'unplugged':
    case 'unreachable':
    case 'witnesses_silent':
      return `${describeIsolation(fault)}${time}`;
    case 'lossy':
      return `${String(Math.round(fault.rate * 100))} % of all messages are lost${time}`;
    case 'arbiter_down':
      return `the arbiter is down${time}`;
    case 'arbiter_forgets':
      return 'the arbiter loses its data';
    case 'arbiter_restored':
      return `somebody saves the arbiter's data, and puts them back ${durationInWords(fault.afterMs)} later`;
    case 'panel_killed':
      return `the panel of ${server} is killed, and stays away${time}`;
    case 'panel_restarted':
      return `an admin ${fault.withoutHold ? '' : 'holds automatic failover, and '}restarts the panel of ${server}, which stays away${time}`;
    case 'panel_hung':
      return `the panel of ${server} hangs${time}; its PostgreSQL runs on`;
    case 'suspended':
      return `the machine of ${server} is suspended${time}`;
    case 'power_cut':
      return `${server} loses its power${time}${fault.losesWrites === undefined ? '' : `, and its last ${String(fault.losesWrites)} writes`}`;
    case 'set_back':
      return `somebody takes a snapshot of ${server}, and sets it back ${durationInWords(fault.afterMs)} later`;
    case 'database_killed':
      return `PostgreSQL of ${server} is killed, and started by nobody else${time}`;
    case 'redis_away':
      return `Redis of ${server} ${fault.hangs ? 'hangs' : 'is killed, and stays away'}${time}`;
    case 'disk_hangs':
      return `the disk with node.json of ${server} hangs${time}`;
    case 'disk_full':
      return `the disk of ${server} is full${time}${fault.hitsDatabase ? ', also for its PostgreSQL' : ''}`;
    case 'no_room':
      return `PostgreSQL of ${server} runs without room${time}`;
    case 'small_wal_disks':
      return `each server has ${String(fault.sizeBytes / 1e6)} MB for WAL`;
    case 'archiver_hangs':
      return `the archiver of ${server} hangs${time}`;
    case 'clock_jumps':
      return `the wall clock of ${server} jumps by ${fault.byMs < 0 ? '-' : '+'}${durationInWords(Math.abs(fault.byMs))}`;
    case 'updated':
      return `${server} is updated to version ${fault.version}`;
    case 'receives_slowly':
      return `${fault.trickles ? 'hardly any' : 'no'} WAL arrives at ${server}${time}, though its connection lives`;
    case 'promoted_by_hand':
      return `somebody promotes the PostgreSQL of ${server} by hand`;
    case 'replay_paused':
      return `somebody pauses the replay of ${server}${time}`;
    case 'signal_removed':
    case 'source_set':
    case 'copied':
    case 'backend_killed':
    case 'slots_dropped':
    case 'limits_raised':
      return `somebody ${BY_HAND[fault.kind]} ${server}`;
    case 'trap':
    case 'at_call':
    case 'at_sale':
      return `${server} will meet "${fault.then.replaceAll('_', ' ')}"${time} at ${placeOf(fault)}`;
    default:
      return describeAdmin(fault, server, time);
  }
}

type FaultOfAdmin = Extract<
  Fault,
  {
    kind:
      | 'switchover'
      | 'hold'
      | 'backup_runs'
      | 'pressed'
      | 'removed'
      | 'chosen'
      | 'demoted'
      | 'left'
      | 'disbanded'
      | 'configured'
      | 'joined'
      | 'arbiter_added'
      | 'repaired'
      | 'sync_switched'
      | 'placement'
      | RebootFault['kind']
      | 'update_installed';
  }
>;

function describeAdmin(fault: FaultOfAdmin, server: string, time: string): string {
  switch (fault.kind) {
    case 'switchover':
      return `an admin makes server ${String(fault.to)} the main one (switchover)`;
    case 'hold':
      return `an admin holds automatic failover on ${server}${time}`;
    case 'backup_runs':
      return `an admin takes a backup of ${server}${time}`;
    case 'removed':
      return `an admin removes ${server} from the cluster`;
    case 'chosen':
      return `an admin says that ${server} is main`;
    case 'demoted':
      return `an admin makes main read-only${time}`;
    case 'left':
      return `an admin lets ${server} leave the cluster`;
    case 'disbanded':
      return 'an admin disbands the cluster';
    case 'configured':
      return `an admin configures ${server} as main`;
    case 'joined':
      return `an admin lets ${server} join`;
    case 'arbiter_added':
      return `an admin sets ARBITER_URL on ${server}`;
    case 'repaired':
      return `an admin runs rejoin.sh on ${server}`;
    case 'sync_switched':
      return `durability is set to ${fault.on ? 'sync' : 'async'}`;
    case 'shut_down':
    case 'shutdown_cancelled':
    case 'confirmed_off':
      return describeReboot(fault, server, time);
    case 'placement':
      return describePlacement(fault);
    case 'pressed':
      return `an admin presses "${fault.button.replaceAll('_', ' ')}" on main`;
    case 'update_installed':
      return 'an admin installs an update on all servers';
  }
}

function describeCut({ oneWay, from, to }: Extract<Fault, { readonly kind: 'cut' }>, time: string): string {
  if (oneWay) return `nothing gets from ${place(from)} to ${place(to)}${time}`;
  return `the link between ${place(from)} and ${place(to)} is cut${time}`;
}

function describeIsolation(
  fault: Extract<Fault, { readonly kind: 'unplugged' | 'unreachable' | 'witnesses_silent' }>,
): string {
  if (fault.kind === 'unreachable')
    return `${place(fault.node)} ${fault.hasMoved ? 'has another address' : 'drops incoming connections'}`;
  if (fault.kind === 'witnesses_silent')
    return fault.onlyGateway ? 'the gateway is silent' : 'all witnesses are silent';
  return `${place(fault.node)} loses its network${fault.keepsOtherPath ? ', except the other path,' : ''}`;
}

function placeOf(trap: Trap): string {
  if (trap.kind === 'at_sale') return 'its next sale';
  return trap.kind === 'trap' ? `its step ${trap.step}` : 'one of its next calls';
}

export function place(id: number): string {
  return id === 0 ? 'the arbiter' : `server ${String(id)}`;
}
