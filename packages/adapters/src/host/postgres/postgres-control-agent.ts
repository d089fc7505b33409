/**
 * Starts and stops a Debian cluster through POSTGRES_AGENT. The panel of the Debian package runs as its own user, who may
 * neither see PostgreSQL's files nor stop its service. So root's program does this (packaging/debian/root-agent.sh).
 */
import { runChecked, runProgram } from '../run-program.ts';
import { latestCheckpointIn, shutdownRecordIn } from '../../postgres/formats/control-data.ts';
import type { PostgresControlMethod } from './control-way.ts';

const ASK_LIMIT_MS = 70_000;
const STOP_LIMIT_MS = 330_000;

/** Creates the functions for this cluster, e.g. version `15` and name `main`. */
export function createAgentWay(agent: string, version: string, name: string): PostgresControlMethod {
  const ask = (verb: string, signal: AbortSignal, timeoutMs = ASK_LIMIT_MS): Promise<string> =>
    runChecked([agent, verb, version, name], { timeoutMs, signal });
  /** The control data that the last stop reported. It saves a switchover a second call, and is used at most once. */
  let reported: string | null = null;
  return {
    async stop(signal) {
      reported = null;
      const run = await runProgram([agent, 'stop-and-report', version, name], { timeoutMs: STOP_LIMIT_MS, signal });
      if (run.exitCode === 0) reported = run.output;
      // PostgreSQL did not run or did not stop, or the agent is of an older version.
      else await ask('stop', signal, STOP_LIMIT_MS);
    },
    async start(signal) {
      reported = null;
      await ask('start', signal);
    },
    async ensureStandbySignal(signal) {
      await ask('standby-signal', signal);
    },
    async latestCheckpoint(signal) {
      const text = reported ?? (await ask('control-data', signal));
      reported = null;
      return latestCheckpointIn(text);
    },
    shutdownRecord: async (signal) => shutdownRecordIn(await ask('control-data', signal)),
    async endStop(signal) {
      await ask('end-stop', signal);
    },
    async endOrphans(signal) {
      await ask('end-orphans', signal);
    },
    livingProcesses: async () => Number(await ask('processes', new AbortController().signal)),
  };
}

export async function askForOrphans(
  agent: string,
  { version, name }: { readonly version: string; readonly name: string },
  signal: AbortSignal,
): Promise<number[]> {
  const text = await runChecked([agent, 'orphans', version, name], { timeoutMs: ASK_LIMIT_MS, signal });
  return (text.match(/^\d+/gm) ?? []).map(Number);
}
