/** Keeps the members' other addresses in node.json, because a server may restart while the usual link is cut. */
import { isDeepStrictEqual } from 'node:util';
import { MAX_OWN_URLS } from '@proxpanel/contracts/cluster/isolation';
import { FORGET_AFTER_MS } from '@proxpanel/failover/decision/witnesses';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { otherPeers } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { withMemberUrls } from '../state/saved-facts.ts';
import type { PeersContext } from './context.ts';

/**
 * A member does not list an address whose cable is out, and the usual link may fail just as that one returns. So an address is
 * forgotten only when its member has answered without it for a long time (docs/safety.md#isolation).
 *
 * @throws Fault HOST_FAULT when node.json cannot be written.
 */
export async function saveMemberUrls(context: PeersContext, membership: Membership): Promise<void> {
  const { isolation, probes } = context.memory;
  const { member_urls: saved = {} } = membership;
  const nowMs = bootMs(context);
  const untoldSinceMs = new Map<string, number>();
  const entries = otherPeers(membership).flatMap(({ node_id: id }) => {
    const probe = probes.get(id);
    const told = probe?.lastFailedAtMs === null ? probe.reply?.isolation?.urls : undefined;
    const known = saved[id];
    if (told === undefined) return known === undefined ? [] : [[id, known] as const];
    const kept = (known ?? []).filter((url) => {
      if (told.includes(url)) return false;
      const sinceMs = isolation.untoldSinceMs.get(url) ?? nowMs;
      untoldSinceMs.set(url, sinceMs);
      return nowMs - sinceMs < FORGET_AFTER_MS;
    });
    return [[id, [...told, ...kept].slice(0, MAX_OWN_URLS)] as const];
  });
  isolation.untoldSinceMs = untoldSinceMs;
  const urls = Object.fromEntries(entries);
  if (!isDeepStrictEqual(urls, saved)) await changeMembership(context, (now) => withMemberUrls(now, urls));
}
