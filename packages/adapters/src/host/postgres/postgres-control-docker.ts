/** Starts and stops a PostgreSQL that runs in a docker container: POSTGRES_CONTROL=docker:<container>. */
import { Fault } from '@proxpanel/contracts/fault';
import { setTimeout as delay } from 'node:timers/promises';
import { latestCheckpointIn, shutdownRecordIn } from '../../postgres/formats/control-data.ts';
import type { PostgresControlMethod } from './control-way.ts';
import { isStopping, STATUS_LINE } from '../../postgres/formats/postmaster-files.ts';
import { runChecked, runProgram } from '../run-program.ts';

const ASK_LIMIT_MS = 30_000;
/**
 * If PostgreSQL has not ended after this time, docker kills it. With PostgreSQL's own image, `docker stop` causes a fast
 * shutdown.
 */
const STOP_SECONDS = 300;
const POLL_MS = 100;
const FACTS = '{{.Image}}{{println}}{{range .Config.Env}}{{println .}}{{end}}';

/**
 * Creates the functions for this container. After `docker stop`, docker does not start the container again by itself, even
 * if it has a restart policy.
 */
export function createDockerWay(container: string): PostgresControlMethod {
  const ask = (args: readonly string[], signal: AbortSignal, timeoutMs = ASK_LIMIT_MS): Promise<string> =>
    runChecked(['docker', ...args], { timeoutMs, signal });
  const inspect = (format: string, signal: AbortSignal): Promise<string> =>
    ask(['inspect', '--type', 'container', '--format', format, container], signal);
  /** Returns the container's image and PostgreSQL's data directory in the container. */
  const facts = async (signal: AbortSignal): Promise<{ image: string; dataDirectory: string }> => {
    const [image = '', ...environment] = (await inspect(FACTS, signal)).split('\n');
    const named = environment.find((line) => line.startsWith('PGDATA='))?.slice('PGDATA='.length);
    return { image, dataDirectory: named ?? '/var/lib/postgresql/data' };
  };
  const readControlData = async (signal: AbortSignal): Promise<string> => {
    // The data is in a volume, and perhaps only containers can read it. So run pg_controldata in another container of the
    // same image, with the same volumes.
    const { image, dataDirectory } = await facts(signal);
    const look = ['run', '--rm', '--network', 'none', '--volumes-from', container];
    return ask([...look, '--entrypoint', 'pg_controldata', image, '-D', dataDirectory], signal);
  };
  const isBeingStopped = async (signal: AbortSignal): Promise<boolean> => {
    if ((await inspect('{{.State.Running}}', signal)).trim() === 'false') return false;
    const { dataDirectory } = await facts(signal);
    const look = ['docker', 'exec', container, 'sed', '-n', `${STATUS_LINE}p`, `${dataDirectory}/postmaster.pid`];
    // This command fails if the container has just ended.
    const { exitCode, output } = await runProgram(look, { timeoutMs: ASK_LIMIT_MS, signal });
    return exitCode === 0 && isStopping(output);
  };
  return {
    async stop(signal) {
      await ask(['stop', '-t', String(STOP_SECONDS), container], signal, (STOP_SECONDS + 30) * 1_000);
    },
    async start(signal) {
      await ask(['start', container], signal);
    },
    async ensureStandbySignal(signal) {
      const { image, dataDirectory } = await facts(signal);
      // PostgreSQL must be able to open the file, so it gets the owner of the data.
      const script =
        'cd "$1" && { [ -e standby.signal ] || { set -C && : >standby.signal && chown -h "$(stat -c %u:%g .)" standby.signal; }; }';
      const run = ['run', '--rm', '--network', 'none', '--volumes-from', container, '--entrypoint', 'sh', image];
      await ask([...run, '-c', script, 'sh', dataDirectory], signal);
    },
    latestCheckpoint: async (signal) => latestCheckpointIn(await readControlData(signal)),
    shutdownRecord: async (signal) => shutdownRecordIn(await readControlData(signal)),
    async endStop(signal) {
      if (!(await isBeingStopped(signal))) return;
      await ask(['kill', '--signal', 'QUIT', container], signal);
      // If the signal aborts during this pause, the next check throws the reason.
      while (await isBeingStopped(signal)) await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    },
    async livingProcesses() {
      const { signal } = new AbortController();
      try {
        if ((await inspect('{{.State.Running}}', signal)).trim() === 'false') return 0;
        const top = await runProgram(['docker', 'top', container], { timeoutMs: ASK_LIMIT_MS, signal });
        if (top.exitCode !== 0) return null;
        return top.output.split('\n').filter((line) => /postgres/.test(line) && !line.includes('proxpanel-guard'))
          .length;
      } catch (error) {
        // Docker itself does not answer, so the number is not known.
        if (error instanceof Fault) return null;
        throw error;
      }
    },
  };
}
