/** The tables of the cluster. They never change: a write makes new ones, and the WAL keeps the old ones. */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { AddedRow, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { MemberRow, RotationRow } from '@proxpanel/cluster/ports/member-ports';
import type { ClusterConfigRow } from '@proxpanel/cluster/ports/ports';

export interface ClusterTables {
  readonly config: ClusterConfigRow | null;
  readonly nodes: readonly ClusterNodeRow[];
  /** The sequence of `nodes`, which outlives its rows. */
  readonly lastNodeId: number;
  readonly members: readonly MemberRow[];
  readonly promotions: readonly Promotion[];
  readonly rotations: readonly RotationRow[];
  readonly checklists: readonly Checklist[];
  /** Oldest first. Missing: none yet. */
  readonly events?: readonly ClusterEvent[];
  /** The rows of old mains that an admin has added, oldest first. */
  readonly additions: readonly Addition[];
}

/** A row of the panel's own tables (panel-rows.ts) as a write has left it. */
export interface RowChange {
  readonly table: string;
  readonly id: string;
  /** null: the row was deleted. */
  readonly values: RowValues | null;
}

export interface Addition {
  readonly listId: string;
  readonly added: AddedRow;
  /** null: main's row was already as it should be. */
  readonly change: RowChange | null;
}
