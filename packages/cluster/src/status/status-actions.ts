/**
 * Lists the actions that an admin can start on this server now. For every action that is not possible now, gives the
 * reasons. The page disables the button of that action and shows the reasons (docs/decisions.md#reasons-not-booleans).
 */
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import type { Availability } from '@proxpanel/contracts/cluster/nodes';
import type { Reason } from '@proxpanel/contracts/primitives';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { evaluateAllowAsync } from '../replication/allow-async.ts';
import { evaluateLeave } from '../membership/leave-cluster.ts';
import { evaluateClaim } from '../promotion/claim-main.ts';
import type { StatusContext } from './context.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { evaluateRejoin } from '../replication/rejoin-node.ts';
import { mainDoesItsPart } from './status-promote.ts';

export function readActions(context: StatusContext): ClusterStatus['actions'] {
  const { membership } = context.nodeFile.get();
  const role = configuredRole(membership);
  const state = context.database.view().state;
  const busy = context.lock.running();
  const onlyWritable: Reason[] =
    state === 'writable' ? [] : [{ code: 'database_not_writable', ...inTurn(context.database.view()) }];
  // A server that was removed from its cluster still has a read-only copy of main's database. It may join again, because the
  // join replaces this database.
  const onlyRunning: Reason[] = state === 'recovery' ? [] : onlyWritable;
  const notBusy: Reason[] =
    busy === null ? [] : [{ code: 'busy', ...say('This server is busy with {operation}.', { operation: busy }) }];
  const onlyMain: Reason[] = role === 'main' ? [] : [{ code: 'not_main', ...say('This is done on the main server.') }];
  const onlyStandalone: Reason[] =
    role === 'standalone'
      ? []
      : [
          {
            code: 'configured',
            ...say(
              role === 'main'
                ? 'This server already belongs to a cluster as main.'
                : 'This server already belongs to a cluster as secondary.',
            ),
          },
        ];
  return {
    setup_main: available(onlyStandalone, onlyWritable, notBusy),
    join: available(onlyStandalone, onlyRunning, notBusy),
    leave: available(evaluateLeave(membership), notBusy),
    disband: available(onlyMain, role === 'main' ? onlyWritable : [], notBusy),
    rotate_secret: available(onlyMain, role === 'main' ? onlyWritable : [], notBusy),
    change_settings: available(onlyMain, role === 'main' ? onlyWritable : [], notBusy),
    demote: available(onlyMain, role === 'main' ? onlyWritable : [], notBusy),
    ...readChangeActions(context, notBusy),
  };
}

/**
 * Lists the actions around a role change. `hold`, `end_hold`, `acknowledge_failover` and `rehearse` are possible on any
 * member. The other actions depend on the state of this server.
 */
function readChangeActions(context: StatusContext, notBusy: Reason[]) {
  const { membership } = context.nodeFile.get();
  const member: Reason[] =
    membership?.is_active === true ? [] : [{ code: 'not_configured', ...say('This server belongs to no cluster.') }];
  const hold = membership?.hold ?? null;
  const isOnHold = isInForce(hold, context.clock.nowMs());
  const last = membership?.last_failover ?? null;
  const noHold = { code: 'no_hold', ...say('Automatic failover is not paused.') };
  const nothingNew = { code: 'nothing_to_acknowledge', ...say('No failover has paused automatic failover.') };
  const alone = { code: 'no_secondary', ...say('There is no second server to change to.') };
  const mainAway = {
    code: 'main_away',
    ...say('The main server does not answer or takes no writes, so there is nothing to rehearse with.'),
  };
  const needsMain = configuredRole(membership) === 'secondary' && membership !== null;
  const hasOthers = membership !== null && otherPeers(membership).length > 0;
  return {
    hold: available(member),
    end_hold: available(member, member.length > 0 || isOnHold ? [] : [noHold]),
    acknowledge_failover: available(member, member.length > 0 || last?.acknowledged === false ? [] : [nothingNew]),
    claim_main: available(evaluateClaim(context)),
    allow_async: available(member.length > 0 ? member : evaluateAllowAsync(context)),
    rehearse: available(
      member,
      member.length > 0 || hasOthers ? [] : [alone],
      needsMain && !mainDoesItsPart(context, membership) ? [mainAway] : [],
      notBusy,
    ),
    rejoin: available(evaluateRejoin(context), notBusy),
  };
}

function available(...reasons: Reason[][]): Availability {
  const all = reasons.flat();
  return { allowed: all.length === 0, reasons: all };
}
