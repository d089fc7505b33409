import { randomBytes } from 'node:crypto';
import { userInfo } from 'node:os';
import { runChecked } from './command.ts';
import { TestbedError } from './errors.ts';
import type { Placement } from './placement.ts';
import { reserveSubnet, type SubnetPrefix } from './subnet.ts';
import type { Workspace } from './workspace.ts';

/**
 * A virtual host: a network namespace with two interfaces. `eth0` connects it to the other hosts through a common bridge.
 * `mgmt0` connects it only to the test. The test cuts only `eth0`. So the test and its browser can always reach all hosts.
 */
export class Host implements Placement {
  readonly name: string;
  readonly namespace: string;
  address: string;
  /** The address at which the test always reaches this host, also during a cut. Other hosts cannot use it. */
  readonly managementAddress: string;
  readonly listenAddresses = ['*'];
  readonly trustedAddresses: readonly string[];
  /** Name of the link in the root namespace that connects `eth0` to the bridge. */
  readonly cable: string;
  readonly #cutPorts = new Set<number>();
  readonly #cutPeers = new Set<string>();
  readonly #narrowPorts = new Set<number>();

  constructor(name: string, prefix: string, subnet: SubnetPrefix, index: number) {
    this.name = name;
    this.namespace = `${prefix}-${name}`;
    this.cable = `${prefix}e${index}`;
    this.address = `${subnet}.${10 + index}`;
    this.managementAddress = `${subnet}.${managementNetwork(index) + 2}`;
    const test = [`${subnet}.1/32`, `${subnet}.${managementNetwork(index) + 1}/32`];
    this.trustedAddresses = [`${this.address}/32`, ...test];
  }

  /** An unused address of the bridge's network, for `changeAddress`. After the change, it is the former address. */
  get spareAddress(): string {
    return this.address.replace(/\d+$/, (last) => String((Number(last) + 40) % 80));
  }

  /** Replaces the address of `eth0` with the spare one. The host loses its gateway. */
  async changeAddress(): Promise<void> {
    const lines = [`address delete ${this.address}/25 dev eth0`, `address add ${this.spareAddress}/25 dev eth0`];
    await ipBatch(lines, this.namespace);
    this.address = this.spareAddress;
  }

  wrap(command: readonly string[]): string[] {
    return ['ip', 'netns', 'exec', this.namespace, ...command];
  }

  /** Drops all packets from an address on `eth0`, or accepts them again. */
  async setPeerCut(address: string, cut: boolean): Promise<void> {
    if (cut) this.#cutPeers.add(address);
    else this.#cutPeers.delete(address);
    await this.#applyRules();
  }

  /** Drops all packets of a TCP port on `eth0` without an answer, as a firewall does. Also affects open connections. */
  async setPortCut(port: number, cut: boolean): Promise<void> {
    if (cut) this.#cutPorts.add(port);
    else this.#cutPorts.delete(port);
    await this.#applyRules();
  }

  /** Drops the packets over 1 400 bytes that come from a TCP port of another host, as a link with too small an MTU does. */
  async setLargePacketsCut(sourcePort: number, cut: boolean): Promise<void> {
    if (cut) this.#narrowPorts.add(sourcePort);
    else this.#narrowPorts.delete(sourcePort);
    await this.#applyRules();
  }

  /**
   * Disconnects the host from the bridge, or connects it again. The host keeps its address and routes, as a real host does.
   */
  async setCableCut(cut: boolean): Promise<void> {
    await runChecked(['ip', 'link', 'set', this.cable, cut ? 'down' : 'up']);
  }

  /** Limits what the host receives on `eth0`. The limit is outside the host, as that of a WAN is. */
  async limitDownload(mbitPerS: number): Promise<void> {
    const limit = ['tbf', 'rate', `${mbitPerS}mbit`, 'burst', '128kb', 'latency', '50ms'];
    await runChecked(['tc', 'qdisc', 'replace', 'dev', this.cable, 'root', ...limit]);
  }

  /** Makes another virtual host the default gateway. It forwards nothing. */
  async setGateway({ address }: Host): Promise<void> {
    await runChecked(this.wrap(['ip', 'route', 'replace', 'default', 'via', address]));
  }

  /** Lets every user of this host ping, as Debian 13 does. */
  async allowPing(): Promise<void> {
    await runChecked(this.wrap(['sh', '-c', 'echo 0 2147483647 >/proc/sys/net/ipv4/ping_group_range']));
  }

  /** Replaces all firewall rules in one transaction. */
  async #applyRules(): Promise<void> {
    const input = [...this.#cutPeers].map((address) => `iifname "eth0" ip saddr ${address} drop`);
    for (const port of this.#narrowPorts) input.push(`iifname "eth0" tcp sport ${port} meta length > 1400 drop`);
    const output: string[] = [];
    for (const port of this.#cutPorts) {
      input.push(`iifname "eth0" tcp dport ${port} drop`);
      // Without this rule, the server could still send data on an open connection for a short time.
      output.push(`oifname "eth0" tcp sport ${port} drop`);
    }
    const rules = [
      'table inet testbed',
      'delete table inet testbed',
      'table inet testbed {',
      `chain input { type filter hook input priority 0; policy accept; ${input.join('; ')}\n}`,
      `chain output { type filter hook output priority 0; policy accept; ${output.join('; ')}\n}`,
      '}',
    ];
    await runChecked(this.wrap(['nft', '--file', '-']), { input: `${rules.join('\n')}\n` });
  }
}

/** A cable of its own between two hosts, at `eth1`. */
export interface DirectLink {
  readonly addresses: readonly [string, string];
  setCut(cut: boolean): Promise<void>;
}

/** A network bridge in the root namespace with all its hosts. Removed together with the workspace. */
export class HostNetwork {
  readonly #workspace: Workspace;
  readonly #prefix: string;
  readonly #bridge: string;
  readonly #subnet: SubnetPrefix;
  #count = 0;

  constructor(workspace: Workspace, prefix: string, subnet: SubnetPrefix) {
    this.#workspace = workspace;
    this.#prefix = prefix;
    this.#bridge = `${prefix}br`;
    this.#subnet = subnet;
  }

  /** The test's address on the bridge. */
  get gatewayAddress(): string {
    return `${this.#subnet}.1`;
  }

  async open(): Promise<void> {
    this.#workspace.recordLink(this.#bridge);
    await ipBatch([
      // Turn off the spanning tree protocol. With it, a connected link forwards packets only after 30 s.
      `link add name ${this.#bridge} type bridge stp_state 0 forward_delay 0`,
      `address add ${this.gatewayAddress}/25 dev ${this.#bridge}`,
      `link set ${this.#bridge} up`,
    ]);
  }

  /** Gives the test up to 25 more addresses on the bridge, so that it can play as many machines. */
  async addOwnAddresses(count: number): Promise<string[]> {
    if (count > 25) throw new TestbedError('MISUSE', 'the test can have 25 more addresses');
    const addresses = Array.from({ length: count }, (_, index) => `${this.#subnet}.${String(100 + index)}`);
    await ipBatch(addresses.map((address) => `address replace ${address}/25 dev ${this.#bridge}`));
    return addresses;
  }

  /** Creates a virtual host. One network can have up to 30 hosts. */
  async addHost(name: string): Promise<Host> {
    const index = this.#count++;
    if (index >= 30) throw new TestbedError('MISUSE', 'one network holds 30 hosts');
    const host = new Host(name, this.#prefix, this.#subnet, index);
    const { namespace, cable } = host;
    const management = `${this.#prefix}m${index}`;
    this.#workspace.recordNamespace(namespace);
    // Record the links too. The kernel removes them with the namespace, but this may take a while.
    for (const link of [cable, management]) this.#workspace.recordLink(link);
    await ipBatch([
      `netns add ${namespace}`,
      `link add ${cable} type veth peer name eth0 netns ${namespace}`,
      `link set ${cable} master ${this.#bridge} up`,
      `link add ${management} type veth peer name mgmt0 netns ${namespace}`,
      `address add ${this.#subnet}.${managementNetwork(index) + 1}/30 dev ${management}`,
      `link set ${management} up`,
    ]);
    const inside = [
      'link set lo up',
      `address add ${host.address}/25 dev eth0`,
      'link set eth0 up',
      `address add ${host.managementAddress}/30 dev mgmt0`,
      'link set mgmt0 up',
    ];
    await ipBatch(inside, namespace);
    return host;
  }

  /** Gives two hosts a second path to each other. It uses the addresses of one host's place. */
  async addDirectLink(one: Host, other: Host): Promise<DirectLink> {
    const first = managementNetwork(this.#count++) + 1;
    const addresses = [`${this.#subnet}.${first}`, `${this.#subnet}.${first + 1}`] as const;
    await ipBatch([`link add eth1 netns ${one.namespace} type veth peer name eth1 netns ${other.namespace}`]);
    await ipBatch([`address add ${addresses[0]}/30 dev eth1`, 'link set eth1 up'], one.namespace);
    await ipBatch([`address add ${addresses[1]}/30 dev eth1`, 'link set eth1 up'], other.namespace);
    return { addresses, setCut: (cut) => ipBatch([`link set eth1 ${cut ? 'down' : 'up'}`], one.namespace) };
  }
}

/**
 * Creates a network for the virtual hosts of a workspace. Needs root, iproute2 and nftables.
 *
 * @throws TestbedError `NEEDS_ROOT`, `MISSING_PROGRAM`, `NO_FREE_SUBNET`.
 */
export async function openHostNetwork(workspace: Workspace): Promise<HostNetwork> {
  if (userInfo().uid !== 0) throw new TestbedError('NEEDS_ROOT', 'network namespaces need root');
  const subnet = await reserveSubnet();
  workspace.recordReservation(subnet);
  // Keep the prefix short: the name of a network link may have at most 15 characters.
  const network = new HostNetwork(workspace, `pxp${randomBytes(3).toString('hex')}`, subnet.value);
  await network.open();
  return network;
}

/**
 * Returns the last number of the first address in the host's management network. Each host has its own small network with 4
 * addresses, in the upper half of the testbed's /24.
 */
function managementNetwork(index: number): number {
  return 128 + 4 * index;
}

async function ipBatch(lines: readonly string[], namespace?: string): Promise<void> {
  const where = namespace === undefined ? [] : ['-netns', namespace];
  await runChecked(['ip', ...where, '-batch', '-'], { input: `${lines.join('\n')}\n` });
}
