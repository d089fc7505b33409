/** A long-distance link between the servers. Clients and the arbiter stay near to all of them. */
import { join } from 'node:path';
import { plainEnvironment, runChecked } from '../command.ts';
import { startDaemon } from '../daemon.ts';
import type { Host } from '../hosts.ts';
import type { Workspace } from '../workspace.ts';
import type { HaCluster } from './ha-cluster.ts';

const PROGRAM = join(import.meta.dirname, '../delay-packets.pl');

export async function delayLink({ nodes, testbed: { workspace } }: HaCluster, roundTripMs: number): Promise<void> {
  const hosts = nodes.flatMap(({ server }) => server.host ?? []);
  for (const host of hosts) {
    await startDelay(workspace, host, roundTripMs / 2);
    for (const other of hosts.filter((each) => each !== host)) {
      await runChecked(host.wrap(['ip', 'route', 'add', other.address, 'dev', 'slow0', 'src', host.address]));
    }
  }
}

async function startDelay(workspace: Workspace, host: Host, delayMs: number): Promise<void> {
  const cwd = workspace.makeDirectory(`delay-${host.name}`);
  // Replies arrive on eth0, although the route to their sender is slow0.
  await runChecked(host.wrap(['sh', '-c', 'echo 2 >/proc/sys/net/ipv4/conf/all/rp_filter']));
  await runChecked(host.wrap(['ip', 'tuntap', 'add', 'slow0', 'mode', 'tun']));
  await runChecked(host.wrap(['ip', 'link', 'set', 'slow0', 'up', 'txqueuelen', '10000']));
  const options = { name: 'the delay', workspace, cwd, environment: plainEnvironment, logPath: join(cwd, 'log') };
  await startDaemon(host.wrap(['perl', PROGRAM, String(delayMs)]), options);
}
