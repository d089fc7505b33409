/**
 * A real docker engine for tests. No image can be pulled in a test, and none is needed: the image is empty, and each container
 * sees the programs of this machine (/usr, /etc) read-only.
 */
import { randomBytes } from 'node:crypto';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { plainEnvironment, run, runChecked } from './command.ts';
import { startDaemon, type Daemon } from './daemon.ts';
import { postgresAccount } from './placement.ts';
import type { PostgresServer } from './postgres-server.ts';
import { waitFor } from './wait-for.ts';
import type { Workspace } from './workspace.ts';

const image = 'this-machine:test';

export class DockerEngine {
  /** Programs with this HOME use this engine, because docker's client reads its configuration there. */
  readonly home: string;
  readonly #daemon: Daemon;
  readonly #workspace: Workspace;
  readonly #containers: string[] = [];

  constructor(home: string, daemon: Daemon, workspace: Workspace) {
    this.home = home;
    this.#daemon = daemon;
    this.#workspace = workspace;
  }

  /** Runs `docker` with these arguments, and returns its output. */
  async docker(...args: readonly string[]): Promise<string> {
    const environment = { ...plainEnvironment, HOME: this.home };
    return (await runChecked(['docker', ...args], { environment })).stdout.trim();
  }

  /**
   * Stops this PostgreSQL, and starts it again in a container with the same files and the same port. Returns the name of the
   * container. As in the official image, `docker stop` asks for a fast stop.
   */
  async runPostgres(postgres: PostgresServer): Promise<string> {
    const name = `${postgres.name}-${randomBytes(3).toString('hex')}`;
    const { uid, gid } = postgresAccount();
    const files = this.#workspace.directory;
    await postgres.stop();
    await this.docker(
      ...['run', '--detach', '--name', name, '--network', 'host', '--ipc', 'host', '--stop-signal', 'SIGINT'],
      // The testbed finds PostgreSQL by the process id in postmaster.pid.
      ...['--pid', 'host', '--user', `${String(uid)}:${String(gid)}`, '--volume', `${files}:${files}`],
      ...['--volume', '/usr:/usr:ro', '--volume', '/etc:/etc:ro', '--env', `PGDATA=${postgres.dataDirectory}`],
      ...['--workdir', postgres.dataDirectory, image, 'postgres'],
    );
    this.#containers.push(name);
    await waitFor(() => postgres.isInRecovery().then(() => true), { describe: `PostgreSQL in ${name} to answer` });
    return name;
  }

  /** Removes the containers and ends the engine. Call this before the workspace is disposed of. */
  async dispose(): Promise<void> {
    if (this.#containers.length > 0) await this.docker('rm', '--force', ...this.#containers);
    await this.#daemon.end('SIGTERM');
  }
}

/** Starts a docker engine, with all its files in the workspace. Needs root. */
export async function startDockerEngine(workspace: Workspace): Promise<DockerEngine> {
  const home = workspace.makeDirectory('docker');
  const socket = `unix://${home}/docker.sock`;
  const files = ['--data-root', `${home}/data`, '--exec-root', `${home}/exec`, '--pidfile', `${home}/docker.pid`];
  // Containers use the network of this machine. The storage driver `vfs` needs no mounts.
  const options = ['--bridge=none', '--iptables=false', '--storage-driver=vfs'];
  const daemon = await startDaemon(['dockerd', '--host', socket, ...files, ...options], {
    name: 'docker engine',
    workspace,
    cwd: home,
    environment: plainEnvironment,
    logPath: join(home, 'dockerd.log'),
  });
  const engine = new DockerEngine(home, daemon, workspace);
  await waitFor(async () => (await run(['docker', '--host', socket, 'version'])).exitCode === 0, {
    describe: 'the docker engine to answer',
  });
  await engine.docker('context', 'create', 'test', '--docker', `host=${socket}`);
  await engine.docker('context', 'use', 'test');
  const root = workspace.makeDirectory('docker/root');
  for (const name of ['bin', 'lib', 'lib64', 'sbin']) await symlink(`usr/${name}`, join(root, name));
  const archive = join(home, 'image.tar');
  await runChecked(['tar', '--create', '--file', archive, '--directory', root, '.']);
  await engine.docker('import', '--change', 'ENV PATH=/usr/lib/postgresql/15/bin:/usr/bin:/bin', archive, image);
  return engine;
}
