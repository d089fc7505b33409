/** Facts about the parts of each server. Fields in snake case are those of the status. */
import type { BlockingLock } from '@proxpanel/contracts/radius/status';
import type { DiskSpace } from './disk-space.ts';
import type { HeartbeatCall } from '@proxpanel/contracts/cluster/notifications';
import type { ClusterPath } from '@proxpanel/contracts/health/paths';
import type { Reason } from '@proxpanel/contracts/primitives';
import type {
  ForeignSlot as ReportedSlot,
  ReceiverError,
  RecoverySetting,
} from '@proxpanel/contracts/cluster/own-replication';
import type { Phrase, Sentence } from '@proxpanel/contracts/messages/say';
import type { Damage } from '@proxpanel/contracts/cluster/damage';
import type { DatabaseState } from '@proxpanel/contracts/roles';

export interface ComponentFacts {
  /** The instant `late_after_ms` ago, in the form of `FirstSeen`, so that both compare as text. */
  readonly lateSince: string;
  readonly nodes: readonly NodeFacts[];
  readonly radius: readonly RadiusFacts[];
  readonly indicators: readonly (Sentence & { name: string; node_id: number | null; ok: boolean | null })[];
  readonly parity: readonly { node_id: number; lines: readonly (Sentence & { name: string; state: string })[] }[];
  readonly paths: readonly Pick<ClusterPath, 'node_id' | 'kind' | 'state' | 'way_back' | 'too_old'>[];
  /** Also outside a cluster, where `nodes` is empty. */
  readonly ownDamage: Damage | undefined;
  /** Why the last "Clone again" has failed. */
  readonly cloneFailure: string | null;
  /** PostgreSQL's processes that have outlived their postmaster, and the command that ends them. */
  readonly orphans: { readonly pids: string; readonly command: string } | null;
  readonly disks: readonly DiskSpace[];
  readonly freeForWalBytes: number | null;
  /** The last error of each background task that fails now. */
  readonly failedTasks: ReadonlyMap<string, Phrase>;
  readonly hasRepeatedDefect: boolean;
  readonly fenceFault: Phrase | null;
  readonly heartbeatFailure: Phrase | null;
  readonly failedHooks: readonly { readonly name: string; readonly message: Phrase }[];
  readonly failingChannels: readonly { id: string; name: string; cause: Sentence }[];
  readonly heartbeatUrl: { readonly lastCall: HeartbeatCall | null; readonly isUnused: boolean };
  /** The business time zone, which this server's PostgreSQL lacks, and the zone that it uses instead. */
  readonly unknownTimeZone: { readonly zone: string; readonly used: string } | null;
  /** `unaware`: members that have not confirmed that only an admin may promote them. */
  readonly placement: {
    readonly failure: Sentence | null;
    readonly unaware: readonly { nodeId: number; name: string }[];
  };
  readonly pendingRestart: readonly string[];
  /** PostgreSQL runs a program that was replaced on disk. `command` restarts it. */
  readonly replacedProgram: { readonly command: string } | null;
  readonly loweredSettings: Problem | null;
  readonly textOrder: Problem | null;
  /** Commits wait for these standbys, which are not the panel's. */
  readonly heldCommits: { readonly names: string; readonly command: string } | null;
  /** Set if main is silent, and only an admin can promote this server. */
  readonly promoteCommand: string | null;
  /** This server's added https listener. `expiresInDays` is set only when a renewal is overdue. */
  readonly https: {
    readonly problem: Sentence | null;
    readonly isListening: boolean;
    readonly expiresInDays: number | null;
  };
  readonly arbiterGap: 'no_login' | 'no_tls' | null;
  /** On main: the names of the members for which a new secret or a change of TLS waits. */
  readonly rotation: { readonly waiting: readonly string[]; readonly tooOld: readonly string[] };
  readonly tls: { readonly waiting: readonly string[]; readonly isStarting: boolean };
}

export interface Problem {
  readonly message: Phrase;
  readonly remedy?: Phrase | null;
  readonly command?: string | null;
}

export interface NodeFacts {
  readonly id: number;
  readonly name: string;
  readonly is_self: boolean;
  readonly is_main: boolean;
  readonly api_url: string;
  readonly version: string | null;
  readonly disk_percent: number | null;
  readonly recovery_settings?: readonly RecoverySetting[] | undefined;
  readonly receiver_error?: ReceiverError | undefined;
  readonly damage?: Damage | undefined;
  readonly database_state?: DatabaseState | undefined;
  readonly foreignSlots: readonly ForeignSlot[];
  readonly offlineReason: Phrase | null;
  /** Why this panel's last call on the path between main and this secondary failed. */
  readonly callFailure: Phrase | null;
  /** Why this panel calls the node without TLS, although TLS is on. */
  readonly whyInClear: Sentence | null;
  readonly replayStops: readonly (Reason & { readonly command: string | null })[];
  /** On main: the node's slot, while nobody reads it. `released` says that main has given up its WAL. */
  readonly idleSlot: { readonly name: string; readonly keptBytes: number; readonly released: Phrase | null } | null;
  readonly rejoinCommand: string | null;
}

export interface ForeignSlot extends ReportedSlot {
  readonly dropCommand: string;
}

export interface RadiusFacts extends Sentence {
  readonly node_id: number | null;
  readonly name: string;
  readonly state: string;
  readonly configuration_problem?: string | undefined;
  readonly blocking_lock?: BlockingLock | undefined;
  readonly spool: { readonly age_ms: number; readonly bytes: number; readonly set_aside_records: number } | null;
  readonly is_spool_late: boolean;
  readonly commands: Readonly<Record<'log' | 'restart' | 'turnOn' | 'replay', string>>;
}
