/** The simulated world: machines with PostgreSQL and a panel, the network between them, and the arbiter. */
import type { AnsweredName } from '@proxpanel/cluster/member-api/answer-member';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import type { PeerCallOptions } from '@proxpanel/cluster/ports/peer-ports';
import type { LostRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { Random } from '../schedule/random.ts';
import type { PanelProcess } from '../panel/panel-process.ts';
import type { Traffic } from '../postgres/panel-rows.ts';
import type { Postgres } from '../postgres/postgres.ts';
import type { WalRecord } from '../postgres/wal.ts';
import type { Sale } from '../sales/sale.ts';
import type { Etcd } from './etcd.ts';
import type { Fault } from '../schedule/fault.ts';
import type { Guard } from './guard.ts';
import type { Machine } from './machine.ts';
import type { Network } from './network.ts';
import type { Redis } from './redis.ts';
import type { WorldTime } from './world-time.ts';

export interface WorldConfig {
  readonly nodes: number;
  readonly hasArbiter: boolean;
  readonly settings: ClusterSettings;
  readonly leaseTtlMs: number;
  /** The panels can stop and start PostgreSQL. */
  readonly canStart: boolean;
  /** The panels can only stop PostgreSQL, and another program starts it again at once. */
  readonly isSupervised: boolean;
  /** Before a repair or a choice of main, the admin compares both sides, and wants a list of the rows. */
  readonly isAdminCareful: boolean;
  /** Main has no lease yet, and must first wait for one. */
  readonly isNew: boolean;
  /** The panels may run rejoin.sh themselves (RUN_SCRIPTS). */
  readonly runsScripts: boolean;
  /** How late a panel wakes up after each pause, because its machine is busy. Loops then run less often. */
  readonly wakesLateMs: number;
  /** The servers make the isolation checks. Missing: ISOLATION_CHECKS=false. */
  readonly isolation?: { readonly hasOtherPath: boolean } | undefined;
  /** The panels also run the loop `exchange`, and those of verdicts and notifications (start-panel.ts). */
  readonly exchangesState?: boolean;
  /** How long each CHECKPOINT takes. Missing: no time. */
  readonly checkpointMs?: number;
  /** What clients write (panel-rows.ts). Missing: business rows. */
  readonly traffic?: Traffic;
  /** Clerks sell through the panels, on average so often (sales/clerks.ts). Missing: nobody does. */
  readonly sellsEveryMs?: number | undefined;
  /** For examples that people read: nothing is lost or late by chance. */
  readonly isCalm: boolean;
}

/** STATE_DIR of one server. The texts are what a restarted panel reads. */
export interface StateDirectory {
  nodeFile: string;
  readonly operations: Map<string, string>;
  /** The text of rejoin.sh. */
  script: string;
  readonly lostRowLists: LostRowList[];
  readonly comparedLists: LostRowList[];
  /** The rows of each list, also of lists that are not complete. */
  readonly lostRows: Map<string, LostRow[]>;
  readonly comparedRows: Map<string, LostRow[]>;
}

/** What the admins have asked for (check-placement.ts). */
interface PlacementRequests {
  readonly preferredNodeIds: Set<number>;
  /** By main's wall clock. Each may begin once. */
  readonly schedules: { readonly nodeId: number; readonly wallMs: number }[];
  /** The servers that have confirmed the end of their pending switchover, and got no other request since. */
  readonly cancelledOn: Set<number>;
}

/** A call on its way, as text: no two servers share an object. */
export interface Sent {
  readonly name: AnsweredName;
  /** `node:<id>`, or `server:<id>` of a server that joins. */
  readonly issuer: string;
  readonly fromAddress: string;
  readonly secret: string;
  readonly startId: string;
  readonly body: string | undefined;
  readonly options: Pick<PeerCallOptions, 'params' | 'query'>;
}

export interface Panel {
  readonly process: PanelProcess;
  readonly context: ClusterContext;
  /** When this process began, by the world's time. */
  readonly startedMs: number;
  /** Answers a call of another server. */
  answer(sent: Sent): Promise<unknown>;
}

export interface Server {
  readonly id: number;
  readonly name: string;
  readonly address: string;
  readonly machine: Machine;
  readonly postgres: Postgres;
  readonly redis: Redis;
  readonly guard: Guard;
  readonly disk: StateDirectory;
  version: string;
  /** Its machine does not start until somebody has repaired it. */
  isBroken: boolean;
  /** The boot that is being shut down. In it, systemd starts neither root's helper nor the panel. */
  stoppingBootId?: string | undefined;
  /** null: the panel does not run. */
  panel: Panel | null;
  /** The connection to main lives, but no WAL arrives. */
  receivesNothing: boolean;
  /** This fault comes when an operation of this server reaches this step. */
  trap: { readonly step: string; readonly fault: Fault } | null;
  /** This fault comes after so many calls of the panel, before or after the last of them is sent. */
  callTrap: { calls: number; readonly isSent: boolean; readonly fault: Fault } | null;
  /** This fault comes when the next sale has begun to wait. */
  saleTrap: Fault | null;
  /** When something last began or ended that kept only this server from its work. */
  disturbedMs: number;
  /** When this server last got a new secret. Before that, it could not answer a caller who signs with it. */
  gotSecretMs: number;
  /** Somebody has set it back to a snapshot. */
  wasSetBack?: true;
  /** This server has said that it has diverged. */
  isDiverged: boolean;
  /** When somebody removed standby.signal. */
  signalRemovedMs: number;
  /** Until this time of the world, nothing is written in STATE_DIR. */
  diskHangsUntilMs: number;
  /** Nothing can be written in STATE_DIR. */
  isDiskFull: boolean;
  /** When the disk of its PostgreSQL last became full. */
  noRoomSinceMs: number;
  /** Where its WAL ended when its panel last fenced it for a lack of room. */
  fencedForRoom: { readonly operationId: string; readonly end: WalRecord; readonly postmaster: number } | null;
  /** This panel ends all clients just now. */
  endsClients: PanelProcess | null;
  /** When somebody set primary_conninfo on this main. */
  sourceSetMs: number;
  /** Until this time of the world, a machine that slept past its deadline may take writes: its guard has not run yet. */
  exemptUntilMs: number;
  /** Somebody promoted this PostgreSQL by hand. Until the panel has shut it, it may take writes. */
  isPromotedByHand: boolean;
  /**
   * An admin has made another server main, and said that this one is off. It takes writes until it hears of that. This is the number
   * of PostgreSQL's start for which it was said. null: nobody has said it.
   */
  saidToBeOff: number | null;
  /** The term of this server when its panel last called pg_promote. */
  promotedInTerm: number | null;
  /** This panel checks an admin's request for a promotion just now. */
  askedToPromote: Panel | null;
  /** An admin has said that this server is main. */
  isChosen: boolean;
  /** The arbiter could not know better then: it had no data, or did not answer. */
  isChosenUnchecked: boolean;
  /** The arbiter ran at the admin's last choice of this server. So it may have given the lease to another one. */
  isChosenBesideArbiter: boolean;
  hasArbiterUrl: boolean;
  isAskedToDisband: boolean;
  /** This panel joins a cluster, or waits for its clone. */
  joinsWith: Panel | null;
  /** The ids of the disbanded clusters. All servers share this set. */
  readonly endedClusters: Set<string>;
  /** By cluster: the highest term in which this server was main or a candidate. */
  readonly claimedTerms: Map<string, number>;
  /** Since when this main has had to release a slot (check-slots.ts). */
  mustReleaseSinceMs: number;
  /** The node ids of each membership that has reached this disk. */
  readonly heldNodeIds: Set<number>;
  /** The newest sale that this server has confirmed, if no other server has it. */
  loneSale: WalRecord | null;
  /** Since when nothing has entitled anybody to fence this main (check-fence.ts). */
  readonly grounds: { reign: Membership | null; leaseSinceMs: number; promisesSinceMs: number };
}

/** Returns whether nobody could have kept this server from taking writes now. */
export function isExempt({ time }: Pick<World, 'time'>, server: Server): boolean {
  const isSaidToBeOff = server.saidToBeOff === server.postgres.incarnation;
  return time.nowMs < server.exemptUntilMs || server.isPromotedByHand || isSaidToBeOff;
}

/** Returns since when nothing has kept these servers from hearing each other. What happens to another server gives no exemption. */
export function undisturbedSinceMs(world: Pick<World, 'disturbedMs'>, ...servers: readonly Server[]): number {
  return Math.max(world.disturbedMs, ...servers.map(({ disturbedMs }) => disturbedMs));
}

/** Called for everything that a reader of a replay should see. */
export type Trace = (atMs: number, who: string, what: string) => void;

/** The network beside the members' link (surroundings.ts). */
interface Surroundings {
  /** Carries the calls to the servers' other addresses. */
  readonly otherPath: Network;
  /** By server: until when no connection reaches its usual address. */
  readonly unreachable: Map<number, { readonly untilMs: number; readonly hasMoved: boolean }>;
  /** By server: when it last lost its network, and until when. */
  readonly outages: Map<number, Outage>;
  /** By witness: when it last fell silent for everybody, and until when. */
  readonly silences: Map<string, Outage>;
}

export interface Outage {
  readonly sinceMs: number;
  readonly untilMs: number;
}

export interface World {
  readonly config: WorldConfig;
  readonly time: WorldTime;
  readonly random: Random;
  readonly network: Network;
  readonly surroundings: Surroundings;
  readonly etcd: Etcd;
  /** `etcd`, once every member uses it and main has its lease. Until then, the promises of a cluster without an arbiter hold. */
  arbiter: Etcd | null;
  /** The server that has disbanded the newest cluster. null: a cluster exists. */
  formerMain: Server | null;
  /** An admin configures this server as main just now. */
  founder: Server | null;
  readonly servers: readonly Server[];
  readonly trace: Trace;
  /** Where a planned fault begins to act. The part that makes faults sets this. */
  strike: (fault: Fault) => void;
  /** Called with each membership that reaches a disk. */
  onMembership: (server: Server, membership: Membership | null) => void;
  /** When something last began or ended that may keep any server from hearing another one. */
  disturbedMs: number;
  /** The newest write that was acknowledged and must never be lost. null: none yet, or the settings allow a loss. */
  protectedRecord: WalRecord | null;
  /** A snapshot has taken acknowledged writes up to this one away, and no panel can know it. */
  forgivenRecord: WalRecord | null;
  /** What clerks have sold, oldest first. */
  readonly sales: Sale[];
  /** What main wrote during a planned restart of its panel. */
  readonly restartWrites: Set<WalRecord>;
  /** The rows that a main has ever committed from a list, as `LIST NUMBER`. */
  readonly addedRows: Set<string>;
  /** The settings allow that acknowledged writes are lost. */
  isLossAllowed: boolean;
  /** How many choices of a main an admin has begun. Until the chosen one takes writes, the admin decides which writes are kept. */
  choices: number;
  /** An admin has let commits go on alone. The secondaries have promised not to be promoted before this time. */
  promisesEndMs: number;
  readonly placementRequests: PlacementRequests;
  /** The first broken rule. null: none. */
  violation: string | null;
}

/** Returns wal_receiver_timeout and wal_sender_timeout, as the panel sets them (docs/safety.md#silence). */
export function walTimeoutMs({ hasArbiter, leaseTtlMs }: WorldConfig): number {
  return hasArbiter ? leaseTtlMs / 2 : 10_000;
}

/** A server gets a new node id with each join. Its last digit is always the number of the server. */
export const NODE_ID_STEP = 10;

export function serverOf({ servers }: Pick<World, 'servers'>, nodeId: number): Server {
  const server = servers[(nodeId % NODE_ID_STEP) - 1];
  if (server === undefined) throw new Error(`There is no server ${String(nodeId)}.`);
  return server;
}

/** Returns how long a question to a program on the same machine takes, in ms. */
export function localCallMs({ config, random }: Pick<World, 'config' | 'random'>): number {
  return config.isCalm ? 2 : random.between(1, 10);
}
