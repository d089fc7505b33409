/**
 * Gives a command access to this server's cluster: through the running panel, or by doing the panel's work in this process.
 */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import type { OpenPanel } from './cluster/panel.ts';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { stateLockFault, takeStateLock } from '@proxpanel/adapters/host/state/state-lock';
import { localApiUrl } from '@proxpanel/adapters/environment/own-server';
import { createPeerHttp, type PeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { createPanelApi } from './panel-api.ts';
import { clock } from './clock.ts';
import { pollUntil } from '@proxpanel/adapters/poll-until';

/** The panel takes the lock of STATE_DIR under this name. So a command can see that the panel runs. */
export const PANEL_PROGRAM = 'the panel';
const STARTS_WITHIN_MS = 15_000;
const HELLO_TIMEOUT_MS = 5_000;
const MAIN_TIMEOUT_MS = 4_000;

export interface HostedPanel {
  /** The address for calls from this process only. */
  readonly baseUrl: string;
  /**
   * Starts all loops of the panel. So interrupted operations continue, and this server makes its own decisions, for
   * example about a failover. A second call does nothing.
   */
  act(): void;
  /**
   * Listens at the panel's own address, so that other servers and this host's scripts reach this process. Throws HOST_FAULT
   * when the port is taken.
   */
  serveToOthers(): Promise<void>;
  /** Stops everything. `leaseExtended`: main's lease was extended, so that there is time to start a panel. */
  close(): Promise<{ readonly leaseExtended: boolean }>;
}

/** Runs a panel in this process. The entry point supplies it, because only the BFF knows the wiring. */
export type HostPanel = (environment: Environment, verbose: boolean) => Promise<HostedPanel>;

export interface ClosablePanel extends OpenPanel {
  /** `leaseExtended`: main's lease was extended, so that there is time to start a panel. */
  close(): Promise<{ readonly leaseExtended: boolean }>;
}

export interface OpenOptions {
  readonly environment: Environment;
  readonly actor: string;
  /** The name that other processes see when they find STATE_DIR in use: "proxpanel-cluster promote". */
  readonly program: string;
  readonly verbose: boolean;
  readonly hostPanel: HostPanel;
}

/** Throws BUSY when another command uses STATE_DIR; HOST_FAULT when the panel uses it and does not answer. */
export async function openPanel(options: OpenOptions): Promise<ClosablePanel> {
  const { environment, actor } = options;
  const { stateDir } = environment;
  const lock = await takeStateLock(stateDir, options.program);
  const http = createPeerHttp(clock);
  const common = {
    clock,
    pollUntil: (...poll) => pollUntil(clock, ...poll),
    takesWrites: (apiUrl) => takesWrites(http, apiUrl),
  } satisfies Partial<OpenPanel>;
  try {
    if (!lock.taken) {
      if (lock.holder?.program !== PANEL_PROGRAM) throw stateLockFault(stateDir, lock.holder);
      const baseUrl = localApiUrl(environment);
      await waitUntilItAnswers(http, baseUrl, lock.holder.pid);
      return {
        ...common,
        runs: true,
        api: createPanelApi({ http, baseUrl, stateDir, actor }),
        act: () => undefined,
        serveToOthers: () => Promise.resolve(),
        close: async () => {
          await http.close();
          return { leaseExtended: false };
        },
      };
    }
    const hosted = await options.hostPanel(environment, options.verbose);
    return {
      ...common,
      runs: false,
      api: createPanelApi({ http, baseUrl: hosted.baseUrl, stateDir, actor }),
      act: hosted.act,
      serveToOthers: hosted.serveToOthers,
      close: async () => {
        await http.close();
        const closed = await hosted.close();
        lock.release();
        return closed;
      },
    };
  } catch (error) {
    if (lock.taken) lock.release();
    await http.close();
    throw error;
  }
}

/**
 * Waits until the running panel answers. The panel takes the lock before it listens on its port, so it may still be
 * starting. The wait has a time limit, because a panel that hangs keeps the lock and never answers.
 */
async function waitUntilItAnswers(http: PeerHttp, baseUrl: string, pid: number): Promise<void> {
  let why = '';
  const hello = async (): Promise<boolean> => {
    try {
      await http.request({ apiUrl: baseUrl, path: '/health', method: 'GET', timeoutMs: HELLO_TIMEOUT_MS });
      return true;
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      why = messageOf(error);
      return false;
    }
  };
  if (await pollUntil(clock, hello, { limitMs: STARTS_WITHIN_MS, pauseMs: 250 })) return;
  const remedy = 'Restart it; or stop it, and this command does without it';
  throw new Fault(
    'HOST_FAULT',
    `The panel runs (process ${String(pid)}) and does not answer at ${baseUrl}. ${remedy}. ${why}`,
  );
}

/** Asks the health check for load balancers, which needs no login. */
async function takesWrites(http: PeerHttp, apiUrl: string): Promise<boolean | null> {
  try {
    const { status } = await http.request({ apiUrl, path: '/primary', method: 'GET', timeoutMs: MAIN_TIMEOUT_MS });
    return status === 200;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return null;
  }
}
