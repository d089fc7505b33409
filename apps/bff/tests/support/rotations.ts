/** Four members in memory. The last one leaves the cluster. */
import { expect } from 'vitest';
import { runRotationTick, tellMembers } from '@proxpanel/cluster/membership/rotation/watch-rotation';
import { makeMembers, type Member } from './members-in-memory.ts';

export const removedNodeId = 4;
/** After some wrong secrets a server slows the sender down before it looks at the token. That is a refusal, too. */
const refused = /NODE_REMOVED|SECRET_MISMATCH|TOO_MANY_REQUESTS/;

export async function fourMembers(): Promise<[Member, Member, Member, Member]> {
  return (await makeMembers(4)) as [Member, Member, Member, Member];
}

/** Runs the rotation loops of these members until nothing is left to do. */
export async function settle(members: readonly Member[]): Promise<void> {
  for (let tick = 0; tick < 3; tick += 1) {
    for (const { context } of members) {
      await runRotationTick(context);
      await tellMembers(context);
    }
  }
}

/**
 * Expects that `by` refuses the removed server with the old secret: in its own name, and in the name of each other member.
 */
export async function expectRemovedMemberRefused(gone: Member, by: Member, firstSecret: string): Promise<void> {
  const others = [1, 2, 3].filter((id) => id !== by.id);
  expect(await gone.refusalBy(by, { secret: firstSecret })).toMatch(refused);
  for (const id of others) {
    expect(await gone.refusalBy(by, { secret: firstSecret, issuer: `node:${String(id)}` })).toMatch(refused);
  }
}
