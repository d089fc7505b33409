/**
 * Gives each virtual host its own CPU load. All hosts run on one machine, together with the browser. Without this file, each
 * server in the screenshots would show the load of the whole machine. Containers solve this in the same way: each gets its own
 * /proc/stat (lxcfs).
 */
import { openSync, closeSync, readFileSync, readlinkSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { runChecked } from '@proxpanel/testbed/command';
import { listProcesses } from '@proxpanel/testbed/processes';
import type { TestServer } from '@proxpanel/testbed/server';

const refreshMs = 500;

/** Begins to measure. The returned function ends it. */
export function showOwnLoad(servers: readonly TestServer[], directory: string): () => void {
  const hosts = servers.map((server) => new HostLoad(server, join(directory, `${server.name}.stat`)));
  const timer = setInterval(() => {
    const processes = listProcesses().flatMap(({ pid }) => readTicks(pid) ?? []);
    for (const host of hosts) host.refresh(processes);
  }, refreshMs);
  return () => {
    clearInterval(timer);
  };
}

interface ProcessTicks {
  readonly pid: number;
  readonly network: string;
  /** CPU time since the start of the process, in the kernel's ticks. */
  readonly ticks: number;
}

class HostLoad {
  readonly #server: TestServer;
  readonly #path: string;
  readonly #network: string;
  #busy = 0;
  /** null: not measured yet. */
  #before: ReadonlyMap<number, number> | null = null;
  /** The panel that reads the file. A restarted panel needs the mount again. */
  #reader: number | undefined;

  constructor(server: TestServer, path: string) {
    this.#server = server;
    this.#path = path;
    // Without a virtual host, the mount in `refresh` would hide the /proc/stat of the real machine.
    if (server.host === undefined) throw new Error(`${server.name} has no virtual host`);
    this.#network = `net:[${String(statSync(`/run/netns/${server.host.namespace}`).ino)}]`;
    writeFileSync(path, this.#content());
  }

  refresh(processes: readonly ProcessTicks[]): void {
    const own = processes.filter(({ network }) => network === this.#network);
    for (const { pid, ticks } of own) {
      this.#busy += this.#before === null ? 0 : Math.max(0, ticks - (this.#before.get(pid) ?? 0));
    }
    this.#before = new Map(own.map(({ pid, ticks }) => [pid, ticks]));
    // All contents have the same length, so the panel never reads an empty file.
    const file = openSync(this.#path, 'r+');
    writeSync(file, this.#content(), 0);
    closeSync(file);
    const { pid } = this.#server.bff;
    if (pid === this.#reader || pid === undefined) return;
    this.#reader = pid;
    // The panel has a mount namespace of its own. If it ends now, there is nothing to mount.
    const mount = ['mount', '--bind', this.#path, '/proc/stat'];
    runChecked(['nsenter', `--target=${String(pid)}`, '--mount', ...mount]).catch(() => {
      this.#reader = undefined;
    });
  }

  /** Makes the first line of /proc/stat. Only the programs of this host count as busy. */
  #content(): string {
    const [line = ''] = readFileSync('/proc/stat', 'utf8').split('\n');
    const columns = line.split(/\s+/).slice(1, 9).map(Number);
    const total = columns.reduce((sum, value) => sum + value, 0);
    const [busy, idle] = [this.#busy, total - this.#busy].map((value) => String(value).padStart(15));
    return `cpu ${busy ?? ''} 0 0 ${idle ?? ''} 0 0 0 0\n`;
  }
}

function readTicks(pid: number): ProcessTicks | null {
  try {
    const stat = readFileSync(`/proc/${String(pid)}/stat`, 'utf8');
    // The name of the program is in brackets, and may contain spaces.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const network = readlinkSync(`/proc/${String(pid)}/ns/net`);
    return { pid, network, ticks: Number(fields[11]) + Number(fields[12]) };
  } catch {
    // The process has ended.
    return null;
  }
}
