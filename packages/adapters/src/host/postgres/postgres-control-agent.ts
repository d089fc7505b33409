/**
 * Starts and stops a Debian cluster through POSTGRES_AGENT. The panel of the Debian package runs as its own user, who may
 * neither see PostgreSQL's files nor stop its service. So root's program does this (packaging/debian/root-agent.sh).
 */
import { runChecked } from '../run-program.ts';
import { latestCheckpointIn, shutdownRecordIn } from '@proxpanel/postgres-formats/control-data';
import type { PostgresControlMethod } from './control-way.ts';

const ASK_LIMIT_MS = 70_000;
const STOP_LIMIT_MS = 330_000;

/** Creates the functions for this cluster, e.g. version `15` and name `main`. */
export function createAgentWay(agent: string, version: string, name: string): PostgresControlMethod {
  const ask = (verb: string, signal: AbortSignal, timeoutMs = ASK_LIMIT_MS): Promise<string> =>
    runChecked([agent, verb, version, name], { timeoutMs, signal });
  return {
    async stop(signal) {
      await ask('stop', signal, STOP_LIMIT_MS);
    },
    async start(signal) {
      await ask('start', signal);
    },
    async ensureStandbySignal(signal) {
      await ask('standby-signal', signal);
    },
    latestCheckpoint: async (signal) => latestCheckpointIn(await ask('control-data', signal)),
    shutdownRecord: async (signal) => shutdownRecordIn(await ask('control-data', signal)),
    async endStop(signal) {
      await ask('end-stop', signal);
    },
    livingProcesses: async () => Number(await ask('processes', new AbortController().signal)),
  };
}
