import type { DatabaseState, Role } from '@proxpanel/contracts/roles';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import type { ComponentFacts } from './component-facts.ts';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { Phrase, Sentence } from '@proxpanel/contracts/messages/say';
import type { ReadinessFacts } from './readiness.ts';

/**
 * What one server knows when it evaluates the cluster. The panel builds it from its last tick: the observation, the decision
 * and the blockers. Instants are ISO 8601, because people read them. null: not known.
 */
export interface VerdictFacts {
  readonly role: Role;
  /** The display name of this server, and that of main. On main both are the same. */
  readonly self: string;
  readonly main: string;
  /** Missing: this server is in no cluster. */
  readonly nodeIds?: { readonly self: number; readonly main: number };
  /** This process has not decided anything yet, or its database is still starting. */
  readonly isStarting: boolean;
  /** Missing: this server is in no cluster. */
  readonly readiness?: ReadinessFacts;
  readonly databaseState: DatabaseState;
  readonly mainsDatabase: MainsDatabase;
  /** The command that starts this server's PostgreSQL. null: it is not down. */
  readonly startCommand?: string | null | undefined;
  /** The server that this one regards as main says that it takes writes as main. null: it is not heard now. */
  readonly mainTakesWrites: boolean | null;
  /** Set on a secondary while main's PostgreSQL answers, and its panel does not. */
  readonly silentMain?: SilentMainFacts | undefined;
  /** The sentence of the last decision: what this server does now, and why. */
  readonly decision: Phrase;
  readonly standing: StandingFacts;
  readonly operation: OperationFacts | null;
  /** The checklist after the last failover. null: there is no checklist, or all its lines have ended. */
  readonly checklist: ChecklistFacts | null;
  /** The last rehearsal of a planned change. `gapMs`: for how long writes would pause. null: there was none. */
  readonly rehearsal: { readonly agoMs: number; readonly ok: boolean; readonly gapMs: number | null } | null;
  /**
   * The last backup of the database. `isLast`: `off` or a restore has since ended the schedule. null: none is known. Missing: the
   * database was not asked yet.
   */
  readonly backup?: { readonly agoMs: number; readonly isLast?: boolean } | null | undefined;
  readonly nightlyBackup?: NightlyBackupFacts | undefined;
  /** The members whose last backup, made as a secondary, has failed. */
  readonly failedSecondaryBackups?: readonly FailedBackupFacts[];
  /** Missing: nothing is known of disks, RADIUS and the other parts. */
  readonly components?: ComponentFacts;
  /** Set on a secondary while main is silent on every path (API, PostgreSQL's port, WAL). */
  readonly loss: MainLossFacts | null;
  /** Missing or null: no link is known to be cut. */
  readonly cutLink?: CutLinkFacts | null;
  /** This server is main, and has stopped selling (docs/safety.md#cut-off). */
  readonly isCutOff?: boolean;
  /** The server that has lately handed over at its shutdown, and does not follow yet. */
  readonly rebootingNodeId?: number | undefined;
  /** On a main that has not heard the server that it replaced: whether that one is known to be off. */
  readonly isFormerMainOff?: boolean | undefined;
  /** On main: every secondary. On a secondary: only itself. */
  readonly copies: readonly CopyFacts[];
  /** The lists of old mains with rows that are neither on main nor given up. */
  readonly openLists?: readonly OpenListFacts[];
  readonly takeOver: TakeOverFacts;
  /** null: this cluster has no arbiter. */
  readonly arbiter: ArbiterVerdictFacts | null;
  readonly durability: 'async' | 'sync' | 'degraded' | 'stalled' | 'unknown';
  /** With `async`: main is known to confirm a sale only when a secondary has it, and a secondary has all earlier ones. */
  readonly areSalesSafe?: boolean;
  /** `start`: the command that starts this server's Redis. null: not known. */
  /** Why this server's PostgreSQL counts as down, although it may run: it refuses the login, for example. */
  readonly databaseFault?: Sentence | undefined;
  readonly redis: {
    readonly isDown: boolean;
    /** The same for a Redis that runs. */
    readonly fault?: Sentence | undefined;
    readonly alert: Phrase | null;
    readonly start?: string | null;
  };
  /**
   * Set if changed settings of PostgreSQL need a restart. `command` is the command for this restart; null if it is not
   * known.
   */
  readonly restart: { readonly command: string | null } | null;
  /**
   * What has ended this server's membership. `mayLeave`: its cluster was disbanded, and it still copies the former main.
   * null: it was never in a cluster, or is in one now.
   */
  readonly ended: (Sentence & { readonly at: string; readonly mayLeave: boolean }) | null;
  readonly lateAfterMs: number;
  readonly offlineAfterMs: number;
}

/**
 * The state of main's PostgreSQL. A secondary knows it from the last reply of main's panel. While WAL flows, it is null on a
 * secondary, unless main is read-only.
 */
export type MainsDatabase = DatabaseState | null;

export interface SilentMainFacts {
  /** For how long its PostgreSQL has said that it is read-only. null: it takes writes. */
  readonly readOnlyMs: number | null;
  /** The command that starts its panel. */
  readonly startCommand: string;
}

/** Problems of this server: its data may differ from main's, or its writes are stopped. */
export interface StandingFacts {
  /**
   * `bytes`: what this server wrote after it had left main's history. `waits`: why it does not rejoin by itself. null: not known
   * yet.
   */
  readonly divergence: {
    readonly at: string;
    readonly bytes: number | null;
    readonly waits: Phrase | null;
    /** Missing: there is no complete list. */
    readonly missing?: MissingRows | undefined;
  } | null;
  readonly fence: { readonly at: string; readonly kind: FenceKind; readonly reason: Phrase } | null;
  readonly unproved: { readonly at: string; readonly reason: Phrase } | null;
  /** Somebody promoted this secondary's PostgreSQL without the panel. */
  readonly promotedOutside: boolean;
  /** This server had removed the server that is main now. */
  readonly isMainRemoved: boolean;
  /** Main is not in this server's list of members, so its address and its key are unknown. */
  readonly isMainUnknown?: boolean;
  /** Why this server still takes writes, although the panel has tried to stop them. null: they are stopped, or will be. */
  readonly fenceFault: Phrase | null;
}

/**
 * Why the writes were stopped.
 *
 * - `equal_term`: two servers were main with the same term.
 * - `ordered`: an admin stopped the writes.
 * - `superseded`: another server is main.
 */
export type FenceKind = 'equal_term' | 'ordered' | 'superseded';

export interface OperationFacts {
  readonly kind: string;
  readonly state: 'running' | 'completed' | 'failed' | 'rolled_back';
  /** Main has permitted the promotion (the grant), so the change cannot be undone any more. */
  readonly granted: boolean;
  /** The name of the server that becomes main. */
  readonly candidate: string | null;
  readonly startedAt: string;
  /** For how long nobody could write. null: writes still go on, or this server does not know. */
  readonly waitedMs: number | null;
  /** Time since the operation ended. null: it still runs. */
  readonly endedAgoMs: number | null;
  readonly outcome: Phrase | null;
}

export interface ChecklistFacts {
  readonly promotionId: string;
  /** The names of the new and the old main. `from` is null if it is not known. */
  readonly to: string;
  readonly from: string | null;
  /** When the new main began to take writes. */
  readonly at: string;
  /** For how long nobody could write, at most. null: not known. */
  readonly withoutWritesMs: number | null;
  readonly left: number;
  readonly total: number;
  /**
   * The node id of the old main, if this server has not heard it since the failover. null: it was heard, or the checklist
   * does not wait for it.
   */
  readonly awaitedNodeId: number | null;
  /** The titles of the open tasks. Missing or empty: the old main is still a member. */
  readonly tasksAfterRemoval?: readonly Sentence[];
}

export interface MainLossFacts {
  readonly silentMs: number;
  /** When main was last heard. null: never since this panel started. */
  readonly heardAt: string | null;
  /** When this server takes over. null: no countdown runs. */
  readonly takesOverAt: string | null;
  /** Why this server does not take over. Reasons that only say "main is alive" are left out. */
  readonly blockers: readonly Reason[];
  /** The sentence of the loss forecast (`loss-forecast.ts`). */
  readonly forecast: Phrase;
}

/** Main and a secondary hear each other only at another address, and that prevents a failover. */
export interface CutLinkFacts {
  readonly secondary: { readonly nodeId: number; readonly name: string };
  /** The other of the two servers, its silent address, and the one at which it answers. */
  readonly peer: string;
  readonly address: string;
  readonly otherAddress: string;
  /** Main calls from `otherAddress`, but cannot be called at `address`. `command` gives it its new address. */
  readonly oneWay?: { readonly command: string | null };
}

export interface CopyFacts {
  readonly nodeId: number;
  readonly name: string;
  /** Only an admin may promote it. */
  readonly isManualOnly?: boolean | undefined;
  /** How long the server has been silent on every path. 0: it was heard since this server last called it. */
  readonly silentMs: number;
  /** When this copy will take over, if its server runs but hears nothing from main. */
  readonly takesOverAt: string;
  /** It had witnesses at its last report, so it does not take over without a network. */
  readonly hasWitnesses?: boolean;
  /** The panels of this copy and of main hear each other. */
  readonly answers: boolean;
  readonly standing: 'following' | 'fenced' | 'diverged';
  /** It has diverged, and repairs itself now. */
  readonly isRejoining: boolean;
  /** Only of this server: the others show its headline. `reason` is the script's last report. */
  readonly failedRejoin?: { readonly reason: string; readonly isRetried: boolean } | undefined;
  /** On main: its rows that wait for an admin. Missing: no complete list waits. */
  readonly missing?: MissingRows | undefined;
  /** It was main when it was last heard, so it does not take over. */
  readonly wasMain?: boolean | undefined;
  /** It has said that its machine shuts down, and is not back. `must_catch_up`: it cannot take over after its boot either. */
  readonly shutdown?: 'announced' | 'must_catch_up' | undefined;
  /** Its WAL has just stopped, and it was not asked since. So it may be cut off. */
  readonly isInDoubt?: boolean | undefined;
  /** WAL arrives at this copy. null: not known now. */
  readonly streams: boolean | null;
  /** WAL arrives, and the copy is still reading what it had missed. */
  readonly isCatchingUp: boolean;
  readonly lagSeconds: number | null;
  readonly lagBytes: number | null;
  /** The lag of what this copy has received, but may not have replayed yet. null or missing: not known. */
  readonly notArrivedSeconds?: number | null;
  /** By how many seconds the lag has changed in each second of the last minute. null or missing: not known. */
  readonly lagTrend?: number | null;
  /** The longest lag of the last hour, in seconds. null or missing: not known. */
  readonly worstLagSeconds?: number | null;
  readonly version: string | null;
  readonly mainsVersion: string | null;
  /**
   * `script`: the server has joined, but nobody has run its join script yet. `copying`: the copy of main's database is not
   * complete. null: neither.
   */
  readonly joining: 'script' | 'copying' | null;
  readonly percentCopied: number | null;
  /** How long the copy still takes at its present speed. null: not known. */
  readonly copyLeftMs: number | null;
  /** The command of its join script. Known only on that server. */
  readonly scriptCommand: string | null;
  /**
   * Only on main: the time in ms until WAL has filled main's disk. This can happen if nobody reads this copy's replication
   * slot, because main keeps the WAL for it. null: no danger is known.
   */
  readonly diskFullInMs: number | null;
  /** Main keeps no WAL for this copy any more. */
  readonly isSlotReleased?: boolean;
}

export interface TakeOverFacts {
  /**
   * Why no secondary would take over if main were lost now. Empty: a secondary would take over. The page's failover card
   * shows the same reasons.
   */
  readonly blockers: readonly Reason[];
  /** Time from the loss of main until a secondary takes over. */
  readonly afterMs: number;
  readonly isOn: boolean;
  readonly hold: { readonly actor: string; readonly reason: string; readonly leftMs: number } | null;
  /** The last automatic failover was less than an hour ago, and nobody has acknowledged it. */
  readonly isFlapping: boolean;
  /** When the last of the two pauses ends. Missing: failover is not paused. */
  readonly resumesAt?: string | undefined;
  /** The name of a secondary that only an admin may promote, if `sync` lets it acknowledge writes. It can block the others. */
  readonly manualSyncStandby?: string | undefined;
}

export interface ArbiterVerdictFacts {
  readonly state: 'ok' | 'away' | 'forgetful';
  /** Only on main. null: not known, or not needed. */
  readonly guardAlive: boolean | null;
  /** The cluster's server that shares its machine with the arbiter. null: the arbiter has its own machine. */
  readonly beside: string | null;
}

interface FailedBackupFacts {
  readonly nodeId: number;
  readonly server: string;
  readonly reason: string;
}

/** The last result of main's nightly backup. */
interface NightlyBackupFacts {
  readonly state: 'verified' | 'failed' | 'off';
  readonly server: string;
  readonly reason: string;
  /** null: no test restore has succeeded yet. */
  readonly verifiedAgoMs: number | null;
}

export interface OpenListFacts {
  /** The old main. It may have left the cluster. */
  readonly name: string;
  readonly missing: MissingRows;
}
