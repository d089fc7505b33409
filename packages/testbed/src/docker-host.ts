/**
 * Virtual hosts with a docker engine of their own, for tests of the images. Their containers use the network of the host. No
 * image can be pulled in a test: debootstrap makes the base once, and `buildImages` builds on it.
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { plainEnvironment, run, runChecked, type CommandResult, type RunOptions } from './command.ts';
import { startDaemon, type Daemon } from './daemon.ts';
import { makeDebianTree, outside } from './debian-tree.ts';
import type { Host } from './hosts.ts';
import { waitFor } from './wait-for.ts';
import type { Workspace } from './workspace.ts';

const base = 'testbed-debian:bookworm-1';
/** The layers of the images are kept for the next run, because Debian's packages take longest. */
const buildCache = '/var/cache/proxpanel-testbed/docker';
const buildLimitMs = 900_000;
/** Containers use the network of the host, so the engine needs no bridge and no rules of its own. */
const options = ['--bridge=none', '--iptables=false', '--ip6tables=false'];

/** An engine's files. A new mount namespace makes sure that its mounts end with it. */
function engineCommand(directory: string, data: string): string[] {
  const files = ['--data-root', data, '--exec-root', `${directory}/exec`, '--pidfile', `${directory}/docker.pid`];
  return ['unshare', '--mount', '--', 'dockerd', '--host', `unix://${directory}/docker.sock`, ...files, ...options];
}

const environmentOf = (directory: string) => ({
  ...plainEnvironment,
  HOME: directory,
  DOCKER_HOST: `unix://${directory}/docker.sock`,
  DOCKER_BUILDKIT: '0',
});

interface Engine {
  readonly directory: string;
  readonly daemon: Daemon;
}

async function startEngine(
  workspace: Workspace,
  name: string,
  enter: readonly string[],
  data?: string,
): Promise<Engine> {
  const directory = workspace.makeDirectory(`engines/${name}`);
  // On a real server, these files are in /run, which is empty after a power cut. Their process ids may belong to other programs.
  for (const old of ['docker.pid', 'exec']) await rm(join(directory, old), { recursive: true, force: true });
  const daemon = await startDaemon([...enter, ...engineCommand(directory, data ?? `${directory}/data`)], {
    name: `docker engine ${name}`,
    workspace,
    cwd: directory,
    environment: plainEnvironment,
    logPath: join(directory, 'dockerd.log'),
  });
  const asks = async () => (await run(['docker', 'version'], { environment: environmentOf(directory) })).exitCode === 0;
  await waitFor(asks, { describe: `the docker engine ${name} to answer`, intervalMs: 200 });
  return { directory, daemon };
}

/** Builds the images of a directory that packaging/docker/build.sh has made. `DockerHost.start` then copies them. */
export async function buildImages(workspace: Workspace, context: string): Promise<void> {
  const tree = await makeDebianTree('bookworm-slim-1', undefined, { slim: true });
  const { directory, daemon } = await startEngine(workspace, 'builder', outside, buildCache);
  const environment = environmentOf(directory);
  const docker = async (...args: readonly string[]) =>
    (await runChecked(['docker', ...args], { environment, timeoutMs: buildLimitMs })).stdout.trim();
  if ((await docker('image', 'ls', '--quiet', base)) === '') {
    const archive = join(directory, 'base.tar');
    await runChecked(['tar', '--create', '--file', archive, '--directory', tree, '.'], { timeoutMs: buildLimitMs });
    await docker('import', archive, base);
    await rm(archive);
  }
  const compose = (await runChecked(['docker-compose', 'config'], { cwd: context, environment })).stdout;
  const images = [...compose.matchAll(/image: (proxpanel-(\w+):\S+)/g)].map(([, image = '', target = '']) => ({
    image,
    target,
  }));
  for (const { image, target } of images) {
    const build = ['build', '--network', 'host', '--build-arg', `BASE=${base}`, '--target', target, '--tag', image];
    await docker(...build, context);
  }
  // The images of earlier runs are of no use, and each host would copy them.
  const kept = new Set([base, ...images.map(({ image }) => image)]);
  const all = (await docker('image', 'ls', '--format', '{{.Repository}}:{{.Tag}}')).split('\n');
  for (const image of all.filter((name) => !kept.has(name) && !name.includes('<none>')))
    await docker('image', 'rm', image);
  await daemon.end('SIGTERM');
}

export class DockerHost {
  readonly host: Host;
  readonly #workspace: Workspace;
  #directory = '';

  constructor(workspace: Workspace, host: Host) {
    this.#workspace = workspace;
    this.host = host;
  }

  /**
   * Starts the engine, and with it the containers that ran before a crash. At the first start, it has the images of `buildImages`.
   * A copy of the engine's files takes a fraction of the time of `docker save` and `docker load`.
   */
  async start(): Promise<void> {
    const data = join(this.#workspace.makeDirectory(`engines/${this.host.name}`), 'data');
    if (!existsSync(data)) await runChecked(['cp', '--archive', buildCache, data], { timeoutMs: buildLimitMs });
    const enter = ['nsenter', `--net=/run/netns/${this.host.namespace}`, '--'];
    this.#directory = (await startEngine(this.#workspace, this.host.name, enter)).directory;
  }

  /** Runs a program that uses this host's engine. */
  run(command: readonly string[], runOptions: RunOptions = {}): Promise<CommandResult> {
    return run(command, { environment: environmentOf(this.#directory), ...runOptions });
  }

  /** Like `run`, but returns the output, and an exit code other than 0 is an error with all output. */
  async check(command: readonly string[], runOptions: RunOptions = {}): Promise<string> {
    const { exitCode, stdout, stderr } = await this.run(command, runOptions);
    if (exitCode === 0) return stdout;
    throw new Error(`${command.join(' ')} ended with ${String(exitCode)} on ${this.host.name}:\n${stdout}\n${stderr}`);
  }

  /** Kills the engine and all containers, as a power cut does. */
  async crash(): Promise<void> {
    const pids = async () =>
      (await run(['ip', 'netns', 'pids', this.host.namespace])).stdout.split(/\s+/).filter(Boolean);
    const none = async () => {
      const found = await pids();
      if (found.length > 0) await run(['kill', '-KILL', ...found]);
      return found.length === 0;
    };
    await waitFor(none, { describe: `all processes of ${this.host.name} to end` });
  }
}
