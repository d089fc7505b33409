import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { run, runChecked } from './command.ts';
import { debianDataDirectory, dropDebianCluster } from './debian-cluster.ts';
import { findPostmaster, removeSharedMemory } from './postmaster.ts';
import {
  commandLineOf,
  isAlive,
  listProcesses,
  readProcess,
  signalProcess,
  withDescendants,
  workingDirectoryOf,
  type ProcessIdentity,
} from './processes.ts';

/** Everything that belongs to one workspace and must be removed with it. */
export interface WorkspaceResources {
  directory: string;
  keepDirectory: boolean;
  processes: ProcessIdentity[];
  namespaces: string[];
  links: string[];
  /** Names of Debian PostgreSQL clusters. Their files are outside the workspace. */
  debianClusters: string[];
}

/**
 * Removes everything that belongs to a workspace. First kills its processes. These are the recorded ones, and all processes
 * that use its directory or its network namespaces. Then removes shared memory, PostgreSQL clusters, namespaces, links,
 * mounts and the directory.
 *
 * May be called again. Returns one sentence for each thing that could not be removed.
 */
export async function reap(estate: WorkspaceResources): Promise<string[]> {
  const problems: string[] = [];
  const attempt = async (what: string, action: () => Promise<void> | void) => {
    try {
      await action();
    } catch (error) {
      problems.push(`${what}: ${error instanceof Error ? error.message : String(error)}`);
    }
  };
  const clusterData = estate.debianClusters.map(debianDataDirectory);
  await attempt('PostgreSQL servers', () =>
    quitPostmasters([...dataDirectoriesBelow(estate.directory), ...clusterData]),
  );
  await attempt('processes', () => killAll(estate));
  await attempt('shared memory', async () => {
    for (const dataDirectory of [...dataDirectoriesBelow(estate.directory), ...clusterData]) {
      await removeSharedMemory(dataDirectory);
    }
  });
  for (const name of estate.debianClusters) await attempt(`cluster ${name}`, () => dropDebianCluster(name));
  for (const name of estate.namespaces) await attempt(`namespace ${name}`, () => deleteNamespace(name));
  for (const name of estate.links) await attempt(`link ${name}`, () => deleteLink(name));
  if (!estate.keepDirectory) {
    await attempt('mounts', () => unmountBelow(estate.directory));
    // The asynchronous `rm` needs several times the CPU time.
    await attempt('directory', () => rmSync(estate.directory, { recursive: true, force: true, maxRetries: 5 }));
  }
  return problems;
}

/**
 * Stops PostgreSQL with an immediate shutdown (SIGQUIT). PostgreSQL then releases its shared memory. After a SIGKILL, it
 * would not.
 */
async function quitPostmasters(dataDirectories: readonly string[]): Promise<void> {
  const running = dataDirectories.flatMap((found) => findPostmaster(found) ?? []);
  for (const postmaster of running) signalProcess(postmaster, 'SIGQUIT');
  await gone(running, 5_000);
}

/** Kills all processes. Repeats this until none is left, because a process may start another one before it dies. */
async function killAll(estate: WorkspaceResources): Promise<void> {
  const until = performance.now() + 20_000;
  for (;;) {
    const found = await belongingTo(estate);
    if (found.length === 0) return;
    if (performance.now() > until) {
      const names = found.map(({ pid }) => `${pid} (${commandLineOf(pid)?.slice(0, 80) ?? ''})`);
      throw new Error(`still running: ${names.join(', ')}`);
    }
    for (const member of found) signalProcess(member, 'SIGKILL');
    await gone(found, 2_000);
  }
}

async function belongingTo(estate: WorkspaceResources): Promise<ProcessIdentity[]> {
  const found = new Map<number, ProcessIdentity>();
  const add = (member: ProcessIdentity) => {
    if (member.pid !== process.pid && isAlive(member)) found.set(member.pid, member);
  };
  for (const recorded of estate.processes) {
    if (isAlive(recorded)) for (const member of withDescendants(recorded)) add(member);
  }
  const places = [estate.directory, ...estate.debianClusters.map(debianDataDirectory)];
  for (const info of listProcesses()) {
    if (places.some((place) => livesIn(place, info.pid, info.terminal))) add(info);
  }
  for (const name of estate.namespaces) {
    const { exitCode, stdout } = await run(['ip', 'netns', 'pids', name]);
    const pids = exitCode === 0 ? stdout.split(/\s+/).filter(Boolean).map(Number) : [];
    for (const pid of pids) {
      const info = readProcess(pid);
      if (info) add(info);
    }
  }
  return [...found.values()];
}

/**
 * Says whether a process belongs to the workspace. Its working directory or its arguments must be in the workspace, and it
 * must have no terminal. If it has a terminal, it belongs to a person who looks at the files.
 */
function livesIn(directory: string, pid: number, terminal: number): boolean {
  if (terminal !== 0) return false;
  const working = workingDirectoryOf(pid);
  if (working === directory || working?.startsWith(`${directory}/`)) return true;
  return commandLineOf(pid)?.includes(`${directory}/`) ?? false;
}

/**
 * Returns the data directories of this workspace that contain postmaster.pid. Searches two and three levels below
 * `directory`. The name does not matter, because a script may have renamed a data directory.
 */
function dataDirectoriesBelow(directory: string): string[] {
  const found: string[] = [];
  for (const server of subdirectories(directory)) {
    for (const place of [server, ...subdirectories(server)]) {
      found.push(...subdirectories(place).filter((each) => existsSync(join(each, 'postmaster.pid'))));
    }
  }
  return found;
}

function subdirectories(directory: string): string[] {
  if (!existsSync(directory)) return [];
  const entries = readdirSync(directory, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map((entry) => join(directory, entry.name));
}

async function deleteNamespace(name: string): Promise<void> {
  if (!existsSync(`/run/netns/${name}`)) return;
  await runChecked(['ip', 'netns', 'delete', name]);
}

async function deleteLink(name: string): Promise<void> {
  // Network links come in pairs, like the two ends of a cable. If one end or its namespace is deleted, the kernel removes
  // the other end shortly after that. So this link may already be gone.
  if (!hasLink(name)) return;
  const { exitCode, stderr } = await run(['ip', 'link', 'delete', name]);
  if (exitCode !== 0 && hasLink(name)) throw new Error(stderr);
}

/** Says whether the link exists in this process's network namespace. /sys/class/net may show another namespace. */
function hasLink(name: string): boolean {
  return readFileSync('/proc/self/net/dev', 'utf8')
    .split('\n')
    .some((line) => line.trimStart().startsWith(`${name}:`));
}

async function unmountBelow(directory: string): Promise<void> {
  const points = readFileSync('/proc/self/mountinfo', 'utf8').split('\n');
  const below = points.map((line) => line.split(' ')[4] ?? '').filter((point) => point.startsWith(`${directory}/`));
  for (const point of below.reverse()) await runChecked(['umount', '--lazy', point]);
}

async function gone(processes: ProcessIdentity[], withinMs: number): Promise<void> {
  const until = performance.now() + withinMs;
  while (processes.some(isAlive) && performance.now() < until) await delay(10);
}

/**
 * Returns true if the testbed has created this directory, according to its name. Check this before you kill or remove
 * anything in it.
 */
export function isWorkspaceDirectory(directory: string): boolean {
  return basename(directory).startsWith('proxpanel-testbed-') && dirname(directory) !== '/';
}
