/** Buttons on main's page that need no other input. An admin may press them at any moment. */
import { sellAnyway } from '@proxpanel/cluster/copy-wait/watch-cut-off';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { rotateSecret } from '@proxpanel/cluster/membership/rotation/rotate-secret';
import { acknowledgeFailover } from '@proxpanel/cluster/promotion/set-hold';
import { allowAsync, evaluateAllowAsync, PROMISE_MS } from '@proxpanel/cluster/replication/allow-async';
import { rehearseSwitchover } from '@proxpanel/cluster/switchover/rehearse-switchover';
import { mayOverride, noteSellAnyway } from '../sales/watch-uplink.ts';
import type { Button } from '../schedule/fault.ts';
import { addRows } from './add-rows.ts';
import { ADMIN, ask, mainOf } from './admin.ts';
import { goBackWhenOffered } from './go-back.ts';
import { needsRepair, repair } from './repair.ts';
import type { Server, World } from './world.ts';

const WORK: Readonly<Record<Button, (context: ClusterContext, main: Server, world: World) => Promise<unknown>>> = {
  rehearse: (context) => rehearseSwitchover(context, ADMIN),
  // The panel refuses this if there is an arbiter. Without one, no check counts on `sync`.
  allow_async: (context, main, world) => {
    if (evaluateAllowAsync(context).length === 0) world.promisesEndMs = world.time.nowMs + PROMISE_MS;
    return mayOverride(world, main, () => allowAsync(context, main.name, ADMIN));
  },
  sell_anyway: (context, main, world) =>
    Promise.try(() => {
      sellAnyway(context, ADMIN);
      noteSellAnyway(world, main);
    }),
  rotate_secret: (context) => rotateSecret(context, ADMIN),
  resume: (context) => acknowledgeFailover(context, ADMIN),
  go_back: goBackWhenOffered,
  rejoin: (_context, _main, world) => {
    for (const server of world.servers.filter(needsRepair)) repair(world, server);
    return Promise.resolve();
  },
  add_rows: (context, main, world) => addRows(world, main, context),
};

/** Does nothing if no main takes writes. */
export function press(world: World, button: Button): void {
  const main = mainOf(world);
  if (main !== undefined) ask(world, main, button, (context) => WORK[button](context, main, world));
}
