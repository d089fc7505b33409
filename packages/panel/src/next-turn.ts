/** Lets timers and sockets run in the middle of long work (docs/safety.md#event-loop). It waits for no time, so it needs no clock. */
export const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
