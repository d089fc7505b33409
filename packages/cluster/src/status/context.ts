import type { ChecklistContext } from '../checklist/context.ts';
import type { Backup, NightlyBackup, SecondaryBackup } from '@proxpanel/contracts/cluster/backup';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { MissingRows } from '@proxpanel/contracts/health/shared-verdict';
import type { Rehearsal } from '@proxpanel/contracts/cluster/role-change';
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { ComponentFacts } from '@proxpanel/failover/health/component-facts';
import type { HeartbeatContext } from '../heartbeat/context.ts';
import type { FigurePoint } from '@proxpanel/contracts/health/metrics';
import type { BootMs, WallMs } from '../ports/clocks.ts';
import type { SettingPending } from '../ports/postgres-ports.ts';
import type { NotificationsMemory } from '../notifications/context.ts';
import type { Ports } from '../ports/ports.ts';
import type { RadiusContext } from '../radius/context.ts';
import type { SwitchoverContext } from '../switchover/context.ts';
import type { DefectCounts } from './defects.ts';

/** What another server said of its own steps in a switchover. */
interface HeardPart {
  /** null: the other server takes no part in this change yet, or has never answered. */
  readonly operation: Operation | null;
  /** True: the other server did not answer the last question. */
  readonly isSilent: boolean;
  /** When the other server was last asked (boot clock, ms). */
  readonly askedMs: BootMs;
}

/** The missing rows of a list, as they were last counted. */
export interface ListCount {
  readonly list: LostRowList;
  readonly missing: MissingRows;
  /** One of them has an idempotency key, so a client may still repeat its request. */
  readonly hasKeys: boolean;
  readonly term: number;
  /** The result of `countSettled` just before. */
  readonly settled: number;
  /** When they were counted, and when main last searched for repeated requests (boot clock, ms). */
  readonly countedMs: BootMs;
  readonly searchedMs: BootMs;
}

/** What the code in `status/` keeps in memory. */
export interface StatusMemory {
  /** Key: the id of the operation. */
  readonly heardParts: Map<string, HeardPart>;
  /** The last rehearsal of a switchover, as last read from the database. */
  rehearsal: Rehearsal | null;
  /** The last backup of the database. null: none is known. undefined: the database was not asked yet. */
  backup: Backup | null | undefined;
  nightlyBackup: NightlyBackup | null;
  secondaryBackups: readonly SecondaryBackup[];
  /** When this server last looked for both in the database (boot clock, ms). null: not since the panel started. */
  pastReadMs: BootMs | null;
  /** As last read from the database. */
  nodeRows: readonly ClusterNodeRow[];
  failedHooks: ComponentFacts['failedHooks'];
  readonly defects: DefectCounts;
  pendingRestart: readonly SettingPending[];
  isProgramReplaced: boolean;
  /** The ids of PostgreSQL's processes that have outlived their postmaster. */
  orphans: readonly number[];
  /** The last evaluation. A loop renews it every second. */
  conditions: readonly Condition[];
  /** Earlier findings, which the verdict (the headline of the page) needs (docs/verdict.md). */
  readonly verdict: {
    /** Key: the identity of a condition. Value: when this server first and last saw it (wall clock, ms), and the term then. */
    readonly seen: Map<
      string,
      { readonly firstMs: WallMs; readonly lastMs: WallMs; readonly lastTerm: number | undefined }
    >;
    /**
     * Since when the secondary may not take over because too much of main's WAL is missing there, or nobody knows how much
     * (boot clock, ms). null: this is not so now.
     */
    staleSinceMs: BootMs | null;
    /**
     * When the verdict could not be written to node.json, for example because the disk was full (boot clock, ms). null: the
     * last write succeeded, or there was none.
     */
    notSavedMs: BootMs | null;
    /** When the headline last said that all is well, and when it last told of urgent or lasting trouble (wall clock, ms). */
    calmMs: WallMs;
    troubledMs: WallMs;
    /** On main: when WAL last flowed to each node id (boot clock, ms). */
    readonly streamedMs: Map<number, BootMs>;
    /** Key: the id of a list of an old main's rows. */
    readonly listCounts: Map<string, ListCount>;
  };
  /** The figures of the last hour (docs/api.md#metrics). */
  readonly figures: {
    points: readonly FigurePoint[];
    /** The end of main's WAL at the last point. null: it was not known. */
    end: { readonly lsn: bigint; readonly atMs: BootMs } | null;
  };
}

export function createStatusMemory(): StatusMemory {
  return {
    heardParts: new Map(),
    rehearsal: null,
    backup: undefined,
    nightlyBackup: null,
    secondaryBackups: [],
    pastReadMs: null,
    nodeRows: [],
    failedHooks: [],
    defects: new Map(),
    pendingRestart: [],
    isProgramReplaced: false,
    orphans: [],
    conditions: [],
    verdict: {
      seen: new Map(),
      staleSinceMs: null,
      notSavedMs: null,
      calmMs: 0,
      troubledMs: 0,
      streamedMs: new Map(),
      listCounts: new Map(),
    },
    figures: { points: [], end: null },
  };
}

/** What the code in `status/` uses. It shows facts from almost all other parts of the cluster's code. */
export interface StatusContext
  extends HeartbeatContext, SwitchoverContext, ChecklistContext, RadiusContext, Pick<Ports, 'panelTls'> {
  readonly memory: HeartbeatContext['memory'] &
    SwitchoverContext['memory'] &
    ChecklistContext['memory'] &
    RadiusContext['memory'] &
    NotificationsMemory &
    StatusMemory;
}
