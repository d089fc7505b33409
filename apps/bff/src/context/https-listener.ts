/**
 * Opens and closes the listener of `proxpanel-cluster https`, and gives it each renewed certificate (docs/security.md#https). No failure
 * here stops the panel or touches its own port.
 */
import type { RequestListener } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import {
  describeListener,
  httpsFiles,
  readStateOf,
  watchSetting,
  type HttpsSetting,
  type HttpsState,
} from '@proxpanel/adapters/host/https/https-files';
import { sayPortProblem } from '@proxpanel/adapters/host/https/port-problem';
import { createRenewal, type Renew, type RenewalParts } from '@proxpanel/adapters/host/https/renew-certificate';
import { readRootCopies } from '@proxpanel/adapters/host/https/root-copies';
import type { Task } from '@proxpanel/cluster/loops/service';
import type { Ports } from '@proxpanel/cluster/ports/ports';
import type { MemberAnswers } from '@proxpanel/cluster/ports/shared/panel-tls';
import { sendsHsts, type HttpsListenerState } from '@proxpanel/cluster/ports/https-listener';
import type { StateMemory } from '@proxpanel/cluster/state/context';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import { onAddedListener } from '../http/added-https.ts';
import { startHttpsServer, type HttpsServer } from '../http/connections/server.ts';

const SHUTDOWN_LIMIT_MS = 3_000;
/** The name of the standing fault while the setting cannot be read, or the state cannot be written. */
const TASK = 'https';

type HttpsEnvironment = Pick<Environment, 'host' | 'nodeAddress' | 'port' | 'postgresAgent' | 'stateDir' | 'tls'>;

interface Parts {
  readonly app: RequestListener;
  readonly members: MemberAnswers;
  readonly cluster: Pick<Ports, 'clock' | 'log'> & { readonly memory: Pick<StateMemory, 'https' | 'standingFaults'> };
}

interface Applied {
  readonly setting: HttpsSetting;
  readonly renew: Renew;
  state: HttpsState;
}

export function createHttpsListener(environment: HttpsEnvironment, parts: Parts): Task {
  const { clock, log, memory } = parts.cluster;
  const files = httpsFiles(environment.stateDir);
  const listener = createListener(environment, parts);
  let applied: Applied | null = null;
  /** undefined: not written since the start. */
  let saved: HttpsState | null | undefined;

  const apply = async (setting: HttpsSetting, signal: AbortSignal): Promise<HttpsState> => {
    if (applied?.setting.id !== setting.id) {
      const renew = createRenewal(setting, renewalParts(environment, clock));
      applied = { setting, renew, state: await readStateOf(files, setting) };
    }
    const renewed = await applied.renew(applied.state, signal);
    applied.state = { ...renewed, port_problem: await listener.serve(setting.port, renewed.pem) };
    memory.https = describeListener(setting, applied.state);
    return applied.state;
  };

  const follow = async (signal: AbortSignal): Promise<void> => {
    const setting = environment.tls === null ? await files.setting.read() : null;
    if (setting === null) {
      applied = null;
      memory.https = null;
      await listener.close();
    }
    const state = setting === null ? null : await apply(setting, signal);
    if (isDeepStrictEqual(state, saved)) return;
    await files.state.write(state);
    saved = state;
    if (memory.https !== null)
      log.info(
        { ...memory.https, problem: memory.https.problem?.sentence },
        'the state of the HTTPS listener has changed',
      );
  };

  return {
    async tick(signal) {
      try {
        await follow(signal);
        memory.standingFaults.delete(TASK);
      } catch (error) {
        if (!(error instanceof Fault)) throw error;
        memory.standingFaults.set(TASK, sentenceOf(error));
      }
    },
    run: (ticks, wake) => ticks().finally(watchSetting(environment.stateDir, wake)).finally(listener.close),
  };
}

/** Returns what the panel served last. */
export async function readStoredListener({ stateDir, tls }: HttpsEnvironment): Promise<HttpsListenerState | null> {
  const files = httpsFiles(stateDir);
  // The running panel reports a damaged setting.
  const setting = tls === null ? await files.setting.read().catch(() => null) : null;
  return setting === null ? null : describeListener(setting, await readStateOf(files, setting));
}

function renewalParts({ nodeAddress, postgresAgent: agent }: HttpsEnvironment, clock: Ports['clock']): RenewalParts {
  return {
    clock,
    address: nodeAddress,
    readAsRoot: agent === null ? null : (paths, signal) => readRootCopies(agent, paths, signal),
  };
}

function createListener({ host, port: httpPort }: HttpsEnvironment, { app, members, cluster: { memory } }: Parts) {
  const added = onAddedListener(app, () => memory.https !== null && sendsHsts(memory.https, httpPort));
  let open: { readonly server: HttpsServer; pem: string } | null = null;
  const close = async (): Promise<void> => {
    const closing = open?.server.stop(SHUTDOWN_LIMIT_MS);
    open = null;
    await closing;
  };
  return {
    close,
    /** Returns why the port cannot be opened. */
    async serve(port: number, pem: string): Promise<HttpsState['port_problem']> {
      if (open?.server.address.port === port) {
        if (open.pem !== pem) open.server.replaceCertificate(pem);
        open.pem = pem;
        return null;
      }
      try {
        const server = await startHttpsServer(added, { host, port, pem }, members);
        // Only now, because the command goes back to the old port if the new one fails.
        await close();
        open = { server, pem };
        return null;
      } catch (error) {
        return sayPortProblem(error instanceof Fault ? error.cause : error, port);
      }
    },
  };
}
