/**
 * Facts that this server must still know after a restart, as node.json keeps them. Most of them tell how far a server has
 * written its WAL, and which promotions its data contain. Pure functions.
 */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { KeptEnd, Membership, NodeFile } from '../ports/node-file.ts';
import { isSameReign } from './change-membership.ts';

/** Secondary: records how far main has written its WAL, as far as this server knows (docs/safety.md#fresh). */
export function withMainsEnd(membership: Membership, mainsEnd: KeptEnd): Membership {
  return { ...membership, mains_end: mainsEnd };
}

/** Main: records how far it has written its own WAL (docs/safety.md#returned-main). */
export function withOwnEnd(membership: Membership, ownEnd: NonNullable<Membership['own_end']>): Membership {
  return { ...membership, own_end: ownEnd };
}

/** Records the version of main's panel. Returns its argument if the version is known, or if that server is not main. */
export function withMainsVersion(membership: Membership, nodeId: number, version: string): Membership {
  const { main_node_id: mainId, mains_version: known } = membership;
  if (mainId !== nodeId || (known?.node_id === nodeId && known.version === version)) return membership;
  return { ...membership, mains_version: { node_id: nodeId, version } };
}

/** Records this server's witnesses (docs/safety.md#isolation). */
export function withWitnesses(membership: Membership, witnesses: readonly string[]): Membership {
  return { ...membership, witnesses: [...witnesses] };
}

/** Records who could take over from this main (docs/safety.md#cut-off). */
export function withSuccessors(membership: Membership, successors: NonNullable<Membership['successors']>): Membership {
  return { ...membership, successors };
}

/** Records where the other members can be called if their usual address is silent. */
export function withMemberUrls(membership: Membership, urls: NonNullable<Membership['member_urls']>): Membership {
  return { ...membership, member_urls: urls };
}

/**
 * Records the timeline on which this server is main's copy. Changes nothing if main has changed since the check began.
 *
 * @param checked the membership at the beginning of the check.
 */
export function withProvedLine(
  membership: Membership,
  checked: Membership,
  line: Membership['proved_line'],
): Membership {
  return isSameReign(membership, checked) ? { ...membership, proved_line: line } : membership;
}

/** Replaces the list of promotions. The list must be complete: other servers compare their own lists with it. */
export function withPromotions(membership: Membership, promotions: readonly Promotion[]): Membership {
  return { ...membership, promotions: [...promotions] };
}

/** Records the headline of the page, and since when it has been true (docs/verdict.md). */
export function withVerdict(membership: Membership, verdict: NonNullable<Membership['verdict']>): Membership {
  return { ...membership, verdict };
}

/** Records when the panel began to restart PostgreSQL. null: PostgreSQL runs again. */
export function withPostgresRestarting(file: NodeFile, since: string | null): NodeFile {
  return { ...file, restarting_postgres_since: since };
}
