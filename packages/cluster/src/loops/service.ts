/**
 * Runs the loops of the panel. Every loop is a service whose `run` ends when its signal aborts. A loop never starts a tick
 * (one round of its work) before the previous tick has ended (CONTRIBUTING.md#style).
 */
import type { Ports } from '../ports/ports.ts';
import { isDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';

export interface Service {
  readonly name: string;
  /** Runs until the signal aborts, and then resolves. If it throws, it is started again. */
  readonly run: (signal: AbortSignal) => Promise<void>;
}

/** The work of a loop, with whatever it remembers between its ticks. */
export interface Task {
  /** Does the work of one tick. If it throws, the loop logs the error and continues with the next tick. */
  readonly tick: (signal: AbortSignal) => Promise<void>;
  /**
   * For work whose error the tick does not throw, or that most ticks skip after an error. Returns that error until the work has
   * succeeded, so that the page can name the task. The task logs it itself.
   */
  readonly failure?: () => unknown;
  /** Returns the next pause, if that is not always the loop's interval. */
  readonly pauseMs?: (intervalMs: number) => number;
  /** Surrounds all `ticks`, for example with a subscription that wakes the loop. */
  readonly run?: (ticks: () => Promise<void>, wake: () => void) => Promise<void>;
}

export interface Ticker extends Task {
  readonly name: string;
  /** Called before each wait, because an admin may change the settings. */
  readonly intervalMs: () => number;
}

export interface TickerService extends Service {
  /** Starts the next tick now, or right after the running one. */
  wake(): void;
}

/**
 * Creates a service that runs its first tick at once. Each later tick starts at most `intervalMs` after the previous tick has ended.
 */
export function createTicker({ clock, log }: Pick<Ports, 'clock' | 'log'>, ticker: Ticker): TickerService {
  let pause = new AbortController();
  const wake = (): void => pause.abort();
  let lastReason: string | null = null;
  const logFailure = (error: unknown): void => {
    const fields = { loop: ticker.name, reason: messageOf(error) };
    const code = error instanceof Fault ? error.code : null;
    if (code === null || isDefect(error)) log.error({ ...fields, err: error }, 'a tick failed');
    // A Fault is expected, for example when the database stops. A loop may meet it ten times a second, so log it once.
    else if (fields.reason !== lastReason)
      log.warn({ ...fields, code }, 'background task failed; retrying at the next tick');
    lastReason = fields.reason;
  };
  const ticks = async (signal: AbortSignal): Promise<void> => {
    signal.addEventListener('abort', wake, { once: true });
    while (!signal.aborted) {
      if (pause.signal.aborted) pause = new AbortController();
      try {
        await ticker.tick(signal);
        lastReason = null;
      } catch (error) {
        if (!signal.aborted || isDefect(error)) logFailure(error);
      }
      const pauseMs = ticker.pauseMs?.(ticker.intervalMs()) ?? ticker.intervalMs();
      await (clock.sleepCoarsely?.(pauseMs, pause.signal) ?? clock.sleep(pauseMs, pause.signal));
    }
  };
  return { name: ticker.name, wake, run: (signal) => ticker.run?.(() => ticks(signal), wake) ?? ticks(signal) };
}

export interface RunningServices {
  /** Stops all services. Resolves once all have ended. */
  stop(): Promise<void>;
}

const RESTART_PAUSE_MS = 1_000;

/** A service that resolves has done its work, and does not start again. */
async function keepRunning(
  service: Service,
  { clock, log }: Pick<Ports, 'clock' | 'log'>,
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    try {
      return await service.run(signal);
    } catch (error) {
      log.error({ loop: service.name, reason: messageOf(error), err: error }, 'background loop failed; restarting it');
    }
    await clock.sleep(RESTART_PAUSE_MS, signal);
  }
}

export function startServices(services: readonly Service[], ports: Pick<Ports, 'clock' | 'log'>): RunningServices {
  const controller = new AbortController();
  const runs = services.map((service) => keepRunning(service, ports, controller.signal));
  return {
    async stop() {
      controller.abort();
      await Promise.all(runs);
    },
  };
}
