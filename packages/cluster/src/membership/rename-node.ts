/**
 * Main gives a member another name. Only people use this name: PostgreSQL, Redis and the other servers know a member by its
 * number. So replication does not notice the change (docs/joining.md#names).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { visibleName } from '@proxpanel/contracts/messages/names';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { say } from '@proxpanel/contracts/messages/say';
import { requireWritableMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import type { ClusterRows } from '../ports/ports.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withName } from '../state/member-list.ts';
import { makeEvent } from '../state/record-event.ts';

/**
 * Renames a member. The other servers get the new name with main's next reply to their heartbeats. If the member has this
 * name already, nothing is written.
 *
 * @throws Fault NODE_UNKNOWN if there is no such member; DUPLICATE if another member has this name.
 */
export async function renameNode(
  context: MembershipContext,
  { nodeId, name }: { readonly nodeId: number; readonly name: string },
  actor: string,
): Promise<void> {
  await context.lock.run(say('the renaming of a server'), async () => {
    requireWritableMain(context);
    await context.rows.transaction(async (rows) => {
      const former = await formerName(rows, nodeId, name);
      if (former === name) return;
      await rows.patchNode(nodeId, { display_name: name });
      const message = say('{actor} renamed "{former}" to "{name}".', { actor, former, name });
      await rows.appendEvents([makeEvent(context, { type: 'node_renamed', message, actor, nodeId })]);
    });
    await changeMembership(context, (now) => withName(now, nodeId, name));
  });
}

/** Returns the present name of the member. Throws if it may not get the new one. */
async function formerName(rows: ClusterRows, nodeId: number, name: string): Promise<string> {
  const nodes = await rows.listNodes();
  const member = nodes.find((node) => node.id === nodeId && node.removed_at === null);
  if (member === undefined) throw new Fault('NODE_UNKNOWN', `There is no node ${String(nodeId)} in this cluster.`);
  requireFreeName(nodes, nodeId, name);
  return member.display_name;
}

/**
 * Throws Fault DUPLICATE if another member has this name. An admin types a server's name to confirm a role change, so two
 * names must not look the same. A removed server's name is free.
 *
 * @param nodeId the member that gets the name. null: a server that joins for the first time.
 */
export function requireFreeName(nodes: readonly ClusterNodeRow[], nodeId: number | null, name: string): void {
  const others = nodes.filter((node) => node.id !== nodeId && node.removed_at === null);
  const twin = others.find((node) => withoutCase(node.display_name) === withoutCase(name));
  if (twin === undefined) return;
  const sentence = `Another server is called "${twin.display_name}" already. Choose another name, or remove that server first.`;
  throw new Fault('DUPLICATE', sentence, { field: 'display_name' });
}

function withoutCase(name: string): string {
  return visibleName(name).toLowerCase();
}
