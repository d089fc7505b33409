/**
 * Keeps PUBLIC from running our private functions. `pg_restore --no-acl` lets every role run every function, and the migrations
 * that forbid it do not run again.
 */
import type { Session } from '../connections/session.ts';

/** The functions that the migrations revoke from PUBLIC. */
const PRIVATE_FUNCTIONS = [
  'panel_open(bytea)',
  'panel_correct_sessions()',
  'panel_count_moves()',
  'panel_count_session()',
  'panel_end_sessions_of_nas()',
  'panel_follow_router_login()',
  'panel_journal_rows()',
  'panel_journal_update()',
  'panel_keep_postauth()',
  'panel_note_audit_names()',
  'panel_note_edit()',
  'panel_note_inserts()',
  'panel_note_name()',
  'panel_part_sessions()',
  'panel_queue_quota()',
  'panel_queue_session()',
  'panel_queue_subscriber()',
  'panel_receive_record()',
  'panel_recount_sessions()',
  'panel_switch_staff()',
  'panel_write_nas()',
  'panel_write_radcheck()',
  'panel_write_radgroupreply()',
  'panel_write_radreply()',
  'panel_write_radusergroup()',
].map((signature) => `public.${signature}`);

/** No migration revokes these. They are a group of their own, so that an update does not look like a restore. */
const LEFT_PUBLIC = ['public.panel_count_of_resellers()'];

export async function restrictPrivateFunctions(session: Session): Promise<void> {
  await restrictGroup(session, PRIVATE_FUNCTIONS);
  await restrictGroup(session, LEFT_PUBLIC);
}

/** Acts only if one of them has no list of privileges, so an admin's own GRANT stays. */
async function restrictGroup(session: Session, signatures: readonly string[]): Promise<void> {
  const functions = await session.query<{ signature: string; is_lost: boolean }>(
    `SELECT signature, proacl IS NULL AS is_lost
       FROM unnest($1::text[]) AS signature JOIN pg_proc ON pg_proc.oid = to_regprocedure(signature)`,
    [signatures],
  );
  if (!functions.some((row) => row.is_lost)) return;
  await session.query(`REVOKE ALL ON FUNCTION ${functions.map((row) => row.signature).join(', ')} FROM public`);
}
