/** The tests' write generator: clients that write one row after the other, and report how each attempt ended. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Acknowledgement } from './evaluate.ts';
import { monotonicMs } from './monotonic.ts';

export const ACKNOWLEDGED = 'acknowledged';
export const NO_ANSWER = 'no answer';

export interface Answer {
  /** `ACKNOWLEDGED`, `NO_ANSWER`, or a refusal: PostgreSQL's error code, or the panel's status and code. */
  outcome: string;
  /** The body of the panel's refusal. */
  body?: unknown;
}

export type Attempt = Acknowledgement & Answer;

/** Neither method rejects: a failure is an answer. */
export interface Connection extends Disposable {
  /** Returns nothing if it has connected. */
  open(): Promise<Answer | undefined>;
  write(id: string): Promise<Answer>;
}

export interface Target {
  name: string;
  connect(): Connection;
}

export interface WritePlan {
  /** The clients begin with these in turn. After a failure, a client connects to the next one. */
  targets: readonly Target[];
  /** Text at the beginning of each row's id. */
  prefix: string;
  /** Default: one for each target. */
  clients?: number;
  /** Attempts of each client. Default: as many as it can. */
  perSecond?: number;
  /** Pause after a failure. */
  retryPauseMs?: number;
  /** A client stays with its first target. */
  staysWithTarget?: boolean;
  /** A client sends a row again until it is acknowledged, or this accepts the answer. Default: no id is sent twice. */
  repeatsUntil?: (answer: Answer) => boolean;
}

/** Writes until the signal aborts, and then waits for the answers that are due. */
export async function generateWrites(
  plan: WritePlan,
  report: (attempt: Attempt) => void,
  signal: AbortSignal,
): Promise<void> {
  const { targets, prefix, clients = targets.length, perSecond = Infinity, retryPauseMs = 20 } = plan;
  const periodMs = 1_000 / perSecond;
  const pause = async (ms: number): Promise<void> => {
    // It rejects only when the signal aborts, which ends the loop.
    if (ms > 0) await delay(ms, undefined, { signal }).catch(() => undefined);
  };
  const run = async (client: number): Promise<void> => {
    let count = 1;
    let dueMs = monotonicMs() + (client * periodMs) / clients;
    for (let turn = client; !signal.aborted; turn += plan.staysWithTarget ? 0 : 1) {
      const target = targets[turn % targets.length];
      if (target === undefined) return;
      using connection = target.connect();
      const failure = await connection.open();
      for (;;) {
        if (failure === undefined) await pause(dueMs - monotonicMs());
        if (signal.aborted) return;
        // After an interruption, continue at the normal rate. Do not write the missed rows later.
        if (failure === undefined) dueMs = Math.max(dueMs + periodMs, monotonicMs());
        const [id, sentMs] = [`${prefix}-${client}-${count}`, monotonicMs()];
        const answer = failure ?? (await connection.write(id));
        report({ id, server: target.name, sentMs, heardMs: monotonicMs(), ...answer });
        if (answer.outcome === ACKNOWLEDGED || (plan.repeatsUntil?.(answer) ?? true)) count += 1;
        if (answer.outcome !== ACKNOWLEDGED) break;
      }
      await pause(retryPauseMs);
    }
  };
  await Promise.all(Array.from({ length: clients }, (_, client) => run(client)));
}
