/**
 * The rows and database roles that give each member its own keys and logins (docs/safety.md#leavers). PostgreSQL replicates
 * all of them, so that any member can become main.
 */
import type { MemberLogins } from '@proxpanel/contracts/cluster/member-keys';
import type { RotationId } from '@proxpanel/contracts/cluster/signed-calls';

export interface MemberRow {
  readonly node_id: number;
  /** null: this member has not announced a key yet. */
  readonly public_key: string | null;
  /** Key: a user name in main's Redis. Value: the SHA-256 of the password with which this member may sign in there. */
  readonly redis_users: Readonly<Record<string, string>>;
  /**
   * True: this member uses its own logins. It no longer needs the logins that all members shared in older versions. Main
   * locks those shared logins when no member needs them any more.
   */
  readonly is_settled: boolean;
}

/**
 * A rotation: a change of the values that all members share, such as the cluster secret. The row holds the new values once
 * for each member, encrypted (sealed) for that member's key. So each member can read them in its own copy of the database.
 */
export interface RotationRow extends RotationId {
  readonly leaver_node_id: number | null;
  /** The member that encrypted the values. The other members need its public key to decrypt them. */
  readonly by_node_id: number;
  /**
   * Key: a member's node id. Value: the RotationGrant for this member, encrypted for its key. Main empties this when all
   * members have the new values.
   */
  readonly sealed: Readonly<Record<string, string>>;
  readonly is_switched: boolean;
  readonly is_finished: boolean;
}

export type DatabaseLogins = Pick<MemberLogins, 'replication' | 'cluster_database' | 'panel_database'>;

export interface MemberRows {
  listMembers(): Promise<MemberRow[]>;
  saveMember(row: MemberRow): Promise<void>;
  /**
   * Creates or repairs one member's database roles. PostgreSQL gets only password hashes (SCRAM verifiers), never a
   * password.
   */
  openLogins(logins: DatabaseLogins): Promise<void>;
  /**
   * Locks these logins: nobody can sign in with them after the commit. Ignores logins that do not exist. Returns the logins
   * that were not locked before.
   */
  lockLogins(users: readonly string[]): Promise<string[]>;
  newestRotation(): Promise<RotationRow | null>;
  saveRotation(row: RotationRow): Promise<void>;
}
