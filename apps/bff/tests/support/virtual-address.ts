/** An address that keepalived gives to one of two hosts, with the settings of docs/load-balancers.md. */
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { TestServer } from '@proxpanel/testbed/server';

/** A server took the address, or let it go. */
export interface AddressChange {
  readonly server: string;
  readonly hasIt: boolean;
  readonly atMs: number;
}

export interface VirtualAddress {
  readonly url: string;
  /** All that the kernels of both hosts have said so far, in its order. */
  changes(): AddressChange[];
  /** The last exit code of the check on this server: 22 when the panel refused it, 7 when nobody answered. */
  lastCheck(server: TestServer): number | undefined;
}

/** Loads the rules of docs/security.md#ports. They also let the test in, which reads the servers' databases from outside. */
async function loadFirewall(server: TestServer, other: TestServer): Promise<void> {
  const rules = (/<<'RULES'\n(.*\n)RULES/s.exec(blockNamed('firewall'))?.[1] ?? '')
    .replaceAll('203.0.113.11', other.address)
    .replace('iif lo accept', 'iifname != "eth0" accept');
  const { exitCode, stderr } = await server.run(['nft', '--file', '-'], { input: rules });
  if (rules === '' || exitCode !== 0) throw new Error(`The manual's firewall was not loaded. ${stderr}`);
}

/** Starts keepalived on both servers, behind the manual's firewall. Only in hosts mode. It ends with the testbed. */
export async function startKeepalived(one: TestServer, other: TestServer): Promise<VirtualAddress> {
  const servers = [one, other];
  await Promise.all([loadFirewall(one, other), loadFirewall(other, one)]);
  // Hosts have the numbers from 10 to 39 of this network.
  const address = one.address.replace(/\d+$/, '100');
  const settings = blockNamed('keepalived').replace('192.0.2.10/24', `${address}/25`);
  const fileOf = (server: TestServer, name: string) => join(server.directory, `keepalived.${name}`);
  for (const server of servers) {
    await writeFile(fileOf(server, 'conf'), settings);
    // First, so that it misses nothing.
    await server.startProgram(['env', 'TZ=UTC', 'ip', '-ts', 'monitor', 'address'], fileOf(server, 'addresses'));
    const files = ['--use-file', 'conf', '--pid', 'pid', '--vrrp_pid', 'vrrp-pid'];
    const options = files.map((word) => (word.startsWith('--') ? word : fileOf(server, word)));
    const command = ['keepalived', '--vrrp', '--dont-fork', '--log-console', '--no-syslog', ...options];
    await server.startProgram(command, fileOf(server, 'log'));
  }
  const line = new RegExp(`^\\[(\\S+)\\] (Deleted )?.* inet ${address.replaceAll('.', '\\.')}/`, 'gm');
  const changesOn = (server: TestServer): AddressChange[] =>
    [...readFileSync(fileOf(server, 'addresses'), 'utf8').matchAll(line)].map(([, at, deleted]) => ({
      server: server.name,
      hasIt: deleted === undefined,
      atMs: Date.parse(`${at ?? ''}Z`),
    }));
  return {
    url: `http://${address}`,
    changes: () => servers.flatMap(changesOn).toSorted((first, second) => first.atMs - second.atMs),
    lastCheck(server) {
      const codes = [...readFileSync(fileOf(server, 'log'), 'utf8').matchAll(/`takes_writes` now returning (\d+)/g)];
      const code = codes.at(-1)?.[1];
      return code === undefined ? undefined : Number(code);
    },
  };
}
