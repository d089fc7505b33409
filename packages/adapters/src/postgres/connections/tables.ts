/** Kysely's types of the tables of docs/architecture.md#tables, which `migrations.ts` creates. */
import type { ColumnType, Generated } from 'kysely';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { SignIn } from '@proxpanel/contracts/accounts/sessions';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import type { MemberRow, RotationRow } from '@proxpanel/cluster/ports/member-ports';
import type { ClusterConfigRow } from '@proxpanel/cluster/ports/ports';
import type { PanelTables } from './panel-tables.ts';
import type { TokenRow } from '@proxpanel/contracts/accounts/api-tokens';

/** Read as ISO text, written as ISO text or Date. */
type Timestamp = ColumnType<string, string | Date | undefined, string | Date>;

interface ClusterConfigTable extends ClusterConfigRow {
  /** Always true. It is the primary key, so the table has at most one row (docs/architecture.md#tables). */
  the_only: Generated<boolean>;
  created_at: Timestamp;
  updated_at: Timestamp;
}

type ClusterNodesTable = Omit<ClusterNodeRow, 'id' | 'joined_at'> & {
  id: Generated<number>;
  joined_at: Generated<string>;
};

type ClusterChecklistsTable = Omit<Checklist, 'takeover' | 'lines'> & {
  /**
   * `takeover` and `lines` are written as JSON text (`stored-json.ts`). The driver would turn a list into an array of
   * PostgreSQL.
   */
  takeover: ColumnType<Checklist['takeover'], string, string>;
  lines: ColumnType<Checklist['lines'], string, string>;
};

interface RevokedTokensTable {
  jti: string;
  expires_at: ColumnType<string, string | Date, string | Date>;
}

export interface Tables extends PanelTables {
  cluster_config: ClusterConfigTable;
  cluster_nodes: ClusterNodesTable;
  cluster_events: ClusterEvent;
  cluster_promotions: Promotion;
  cluster_checklists: ClusterChecklistsTable;
  cluster_members: MemberRow;
  cluster_rotations: RotationRow;
  revoked_tokens: RevokedTokensTable;
  sign_ins: SignIn;
  api_tokens: TokenRow;
}
