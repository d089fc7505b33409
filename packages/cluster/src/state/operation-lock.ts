/** Lets only one operation at a time change membership or roles. A second one gets BUSY, with the name of the first. */
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export interface OperationLock {
  /** The name of the operation that runs now, for example "a join". It is a part of a sentence. null: none runs. */
  running(): Sentence | null;
  /** Runs `work` alone. Throws BUSY when another operation runs. */
  run<T>(name: Sentence, work: () => Promise<T>): Promise<T>;
}

/** Returns the refusal of a request that has changed nothing, and may be repeated after the running operation. */
export function operationRunning(why: Sentence, operationId?: string): Fault {
  return new Fault('BUSY', why, { reasons: [{ code: 'operation_running', ...why }], operationId });
}

export function createOperationLock(): OperationLock {
  let running: Sentence | null = null;
  return {
    running: () => running,
    async run(name, work) {
      if (running !== null) {
        const busy = say('This server is busy with {operation}; try again when it has ended.', { operation: running });
        throw operationRunning(busy);
      }
      running = name;
      try {
        return await work();
      } finally {
        running = null;
      }
    },
  };
}
