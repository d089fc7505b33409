/** PostgreSQL's checkpointer. It decides whether commits wait, and reloads no settings during a forced checkpoint. */
import type { Machine } from '../world/machine.ts';

type OnEnd = (isWritten: boolean) => void;

export class Checkpointer {
  readonly #machine: Machine;
  readonly #hasNames: () => boolean;
  #running: { readonly hadNames: boolean; readonly callers: OnEnd[]; readonly next: OnEnd[] } | null = null;

  /** @param hasNames whether `synchronous_standby_names` is set. */
  constructor(machine: Machine, hasNames: () => boolean) {
    this.#machine = machine;
    this.#hasNames = hasNames;
  }

  get isBusy(): boolean {
    return this.#running !== null;
  }

  get commitsWait(): boolean {
    return this.#running?.hadNames ?? this.#hasNames();
  }

  /** CHECKPOINT. A running one does not count: all who ask during it share the next one. */
  force(takesMs: number, onEnd: OnEnd): void {
    if (this.#running === null) this.#begin(takesMs, [onEnd]);
    else this.#running.next.push(onEnd);
  }

  kill(): void {
    const { callers = [], next = [] } = this.#running ?? {};
    this.#running = null;
    for (const onEnd of [...callers, ...next]) onEnd(false);
  }

  #begin(takesMs: number, callers: OnEnd[]): void {
    const running = { hadNames: this.#hasNames(), callers, next: [] };
    this.#running = running;
    this.#machine.after(takesMs, () => {
      if (this.#running !== running) return;
      this.#running = null;
      if (running.next.length > 0) this.#begin(takesMs, running.next);
      for (const onEnd of callers) onEnd(true);
    });
  }
}
