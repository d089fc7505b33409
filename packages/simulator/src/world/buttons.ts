/** Buttons on main's page that need no other input. An admin may press them at any moment. */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { rotateSecret } from '@proxpanel/cluster/membership/rotation/rotate-secret';
import { allowAsync } from '@proxpanel/cluster/replication/allow-async';
import { rehearseSwitchover } from '@proxpanel/cluster/switchover/rehearse-switchover';
import type { Button } from '../schedule/fault.ts';
import { ADMIN, ask, mainOf } from './admin.ts';
import type { World } from './world.ts';

const WORK: Readonly<Record<Button, (context: ClusterContext, name: string) => Promise<unknown>>> = {
  rehearse: (context) => rehearseSwitchover(context, ADMIN),
  // The panel refuses this if there is an arbiter. Without one, no check counts on `sync`.
  allow_async: (context, name) => allowAsync(context, name, ADMIN),
  rotate_secret: (context) => rotateSecret(context, ADMIN),
};

/** Does nothing if no main takes writes. */
export function press(world: World, button: Button): void {
  const main = mainOf(world);
  if (main !== undefined) ask(world, main, button, (context) => WORK[button](context, main.name));
}
