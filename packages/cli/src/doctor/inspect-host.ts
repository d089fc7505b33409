/** Collects what neither the panel nor PostgreSQL can see: units, container, clock, rights of files. Changes nothing. */
import { stat } from 'node:fs/promises';
import type { DiskUsage } from '@proxpanel/cluster/ports/disk-usage';
import type { PostgresControl } from '@proxpanel/cluster/ports/postgres-control';

/** Runs a program and returns what it prints. null: it is missing, has failed or takes too long. */
export type Ask = (command: readonly string[]) => Promise<string | null>;

export interface HostQuestions {
  readonly ask: Ask;
  /** Returns null if the directory does not exist. Throws HOST_FAULT if its disk does not answer. */
  diskUsage(path: string): Promise<DiskUsage | null>;
}

export interface UnitFacts {
  readonly name: string;
  readonly startsAtBoot: boolean;
  readonly runs: boolean;
  readonly restarts: boolean;
  /** null: no limit. */
  readonly stopSeconds: number | null;
}

export interface ContainerFacts {
  readonly name: string;
  readonly hasInit: boolean;
  readonly restarts: boolean;
  readonly stopSeconds: number;
}

export interface HostFacts {
  readonly stateDisk: DiskUsage | null;
  /** Files with secrets that other users of this machine can read. */
  readonly openFiles: readonly string[];
  /** null: not known, for example in a container. */
  readonly clockIsSet: boolean | null;
  readonly units: readonly UnitFacts[];
  /** PostgreSQL's container. null: it is in none. */
  readonly container: ContainerFacts | null;
  readonly control: PostgresControl['kind'] | null;
  readonly runScripts: boolean;
}

export interface HostPlaces {
  readonly stateDir: string;
  /** Files that contain secrets. Missing ones are ignored. */
  readonly secretFiles: readonly string[];
  readonly control: PostgresControl | null;
  readonly runScripts: boolean;
}

const UNITS = ['proxpanel.service', 'postgresql.service', 'redis-server.service'];
const UNIT_FACTS = '--property=Id,LoadState,ActiveState,UnitFileState,Restart,TimeoutStopUSec';
const CONTAINER_FACTS = '{{json .HostConfig.Init}} {{.HostConfig.RestartPolicy.Name}} {{json .Config.StopTimeout}}';
/** What docker does if a container has no limit of its own. */
const DOCKER_STOP_SECONDS = 10;

export async function lookAtHost(places: HostPlaces, { ask, diskUsage }: HostQuestions): Promise<HostFacts> {
  const { control, stateDir, secretFiles, runScripts } = places;
  const [stateDisk, openFiles, clock, units, container] = await Promise.all([
    // The other facts are needed most when a disk does not answer.
    diskUsage(stateDir).catch(() => null),
    filesOthersCanRead([stateDir, ...secretFiles]),
    ask(['timedatectl', 'show', '--property=NTPSynchronized', '--value']),
    ask(['systemctl', 'show', ...UNITS, UNIT_FACTS]),
    control?.kind === 'docker'
      ? ask(['docker', 'inspect', '--type=container', `--format=${CONTAINER_FACTS}`, control.container])
      : null,
  ]);
  return {
    stateDisk,
    openFiles,
    runScripts,
    control: control?.kind ?? null,
    clockIsSet: clock === null ? null : clock.trim() === 'yes',
    units: parseUnits(units ?? ''),
    container: control?.kind === 'docker' && container !== null ? parseContainer(control.container, container) : null,
  };
}

async function filesOthersCanRead(paths: readonly string[]): Promise<string[]> {
  const open = await Promise.all(
    paths.map(async (path) => {
      try {
        return ((await stat(path)).mode & 0o007) !== 0;
      } catch {
        // A file that does not exist, or that even this account may not see, is no problem.
        return false;
      }
    }),
  );
  return paths.filter((_, index) => open[index]);
}

/** Reads the answer of `systemctl show`: an empty line between two units. Leaves out units that do not exist. */
export function parseUnits(text: string): UnitFacts[] {
  return text
    .split(/\n\s*\n/)
    .map((block) => new Map(block.split('\n').map((line) => [line.split('=')[0] ?? '', line.replace(/^[^=]*=/, '')])))
    .filter((unit) => unit.get('LoadState') === 'loaded')
    .map((unit) => ({
      name: unit.get('Id') ?? '',
      startsAtBoot: /^(enabled|static|alias)/.test(unit.get('UnitFileState') ?? ''),
      runs: unit.get('ActiveState') === 'active',
      restarts: unit.get('Restart') !== 'no',
      stopSeconds: parseSeconds(unit.get('TimeoutStopUSec') ?? ''),
    }));
}

function parseContainer(name: string, text: string): ContainerFacts {
  const [init, restart, stop] = text.trim().split(' ');
  const stopSeconds = Number.parseInt(stop ?? '', 10);
  return {
    name,
    hasInit: init === 'true',
    restarts: restart === 'always' || restart === 'unless-stopped',
    stopSeconds: Number.isNaN(stopSeconds) ? DOCKER_STOP_SECONDS : stopSeconds,
  };
}

const SECONDS = { ms: 0.001, s: 1, min: 60, h: 3_600, d: 86_400 } as const;

/** Reads a length of time as systemd writes it: `2min 30s`. null: it is `infinity`. */
function parseSeconds(text: string): number | null {
  if (text === 'infinity') return null;
  const parts = [...text.matchAll(/(\d+)(ms|s|min|h|d)\b/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * SECONDS[unit as keyof typeof SECONDS], 0);
}
