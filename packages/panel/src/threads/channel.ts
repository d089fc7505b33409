/** Calls between the main thread and a worker thread. */
import { parentPort, type MessagePort, type Worker } from 'node:worker_threads';
import { createBirpc, type BirpcReturn } from 'birpc';
import { Fault, type ErrorCode, type FaultDetails } from '@proxpanel/contracts/fault';
import type { ImportQuestion } from '@proxpanel/contracts/panel/subscriber-import';
import { AmbiguousFile } from '../import/question.ts';

/** birpc's message. `e` is what the called function has thrown. */
interface Message {
  readonly e?: unknown;
  /** A copy between threads drops the class and the fields of an error. */
  readonly fault?: { readonly code: ErrorCode; readonly sentence: string; readonly details: FaultDetails };
  readonly question?: ImportQuestion;
}

/** For a worker's entry point: offers `local`, and returns what the main thread offers. */
export function openChannelToMain<Remote extends object>(local: object): BirpcReturn<Remote> {
  if (parentPort === null) throw new Error('This file runs only as a worker thread.');
  return openChannel(parentPort, local);
}

export function openChannel<Remote extends object>(port: MessagePort | Worker, local: object): BirpcReturn<Remote> {
  return createBirpc<Remote>(
    { ...local },
    {
      post: (message) => port.postMessage(message, []),
      on: (listener) => port.on('message', listener),
      serialize,
      deserialize,
      // `start-thread.ts` limits the time of all calls together.
      timeout: -1,
    },
  );
}

function serialize(message: Message): Message {
  const { e: error, ...rest } = message;
  if (error instanceof AmbiguousFile) return { ...rest, question: error.question };
  if (!(error instanceof Fault)) return message;
  return { ...rest, fault: { code: error.code, sentence: error.message, details: error.details } };
}

function deserialize({ fault, question, ...message }: Message): Message {
  if (question !== undefined) return { ...message, e: new AmbiguousFile(question) };
  return fault === undefined ? message : { ...message, e: new Fault(fault.code, fault.sentence, fault.details) };
}
