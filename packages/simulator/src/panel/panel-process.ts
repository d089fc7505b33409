/** The process of a panel, and its clock. */
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import type { Machine } from '../world/machine.ts';

export interface PanelProcess {
  readonly state: 'running' | 'hung' | 'ended';
  /** Runs `run` in this process after `delayMs`. A process that hangs runs it later, and one that has ended never does. */
  after(delayMs: number, run: () => void): () => void;
  /** Sends something now. A process that hangs sends it later, and one that has ended never does. */
  send(run: () => void): void;
  /**
   * Asks a program on the same machine. `answer` runs there, even if this process has ended in the meantime. The promise then never
   * settles: a dead process hears nothing any more.
   *
   * @param takesMs how long question and answer take together.
   */
  ask<Answer>(takesMs: number, answer: () => Answer): Promise<Answer>;
  hang(): void;
  goOn(): void;
  kill(): void;
}

/** @param onCall called before each question or message of this process, and again when it is on its way. */
export function createPanelProcess(machine: Machine, onCall: (isSent: boolean) => void): PanelProcess {
  const delayed: (() => void)[] = [];
  const after: PanelProcess['after'] = (delayMs, run) => {
    let isCancelled = false;
    const runIfAlive = (): void => {
      if (isCancelled || own.state === 'ended') return;
      if (own.state === 'hung') delayed.push(runIfAlive);
      else run();
    };
    const cancel = machine.after(delayMs, runIfAlive);
    return () => {
      isCancelled = true;
      cancel();
    };
  };
  const send: PanelProcess['send'] = (run) => {
    onCall(false);
    if (own.state === 'ended') return;
    // What has begun to run goes on until it waits, also if this process was stopped a moment ago.
    if (own.state === 'running' && machine.state === 'running') run();
    else after(0, run);
    onCall(true);
  };
  const own: { -readonly [Key in keyof PanelProcess]: PanelProcess[Key] } = {
    state: 'running',
    after,
    send,
    ask<Answer>(takesMs: number, answer: () => Answer) {
      const { promise, resolve, reject } = Promise.withResolvers<Answer>();
      const answerThere = (): void => {
        let settle: () => void;
        try {
          const answered = answer();
          settle = () => resolve(answered);
        } catch (error) {
          settle = () => reject(error);
        }
        after(takesMs / 2, settle);
      };
      send(() => machine.after(takesMs / 2, answerThere));
      return promise;
    },
    hang() {
      if (own.state === 'running') own.state = 'hung';
    },
    goOn() {
      if (own.state !== 'hung') return;
      own.state = 'running';
      for (const run of delayed.splice(0)) machine.after(0, run);
    },
    kill() {
      own.state = 'ended';
      delayed.length = 0;
    },
  };
  return own;
}

/** @param lateMs how late a sleeping panel wakes up, because its machine is busy. */
export function createPanelClock(machine: Machine, process: PanelProcess, lateMs: number): ClockPort {
  const startTimer: ClockPort['startTimer'] = (durationMs, onEnd) =>
    durationMs === Infinity ? () => undefined : process.after(durationMs, onEnd);
  // All loops sleep with one signal. One listener for all of them is much cheaper than a new one for each sleep.
  const sleepers = new WeakMap<AbortSignal, Set<() => void>>();
  const sleepersOf = (signal: AbortSignal): Set<() => void> => {
    const known = sleepers.get(signal);
    if (known !== undefined) return known;
    const ends = new Set<() => void>();
    sleepers.set(signal, ends);
    signal.addEventListener('abort', () => ends.forEach((end) => end()));
    return ends;
  };
  return {
    nowMs: () => machine.wallMs(),
    bootSeconds: () => machine.bootMs() / 1_000,
    bootId: () => machine.bootId,
    steadyMs: () => machine.bootMs(),
    startTimer,
    sleep: (durationMs, signal) =>
      new Promise((resolve) => {
        if (signal.aborted) return resolve();
        const ends = sleepersOf(signal);
        const end = (): void => {
          cancel();
          ends.delete(end);
          resolve();
        };
        const cancel = startTimer(durationMs + lateMs, end);
        ends.add(end);
      }),
    timeout(durationMs) {
      const limit = new AbortController();
      startTimer(durationMs, () => limit.abort(new DOMException('The time limit has passed.', 'TimeoutError')));
      return limit.signal;
    },
  };
}
