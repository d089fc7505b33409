/** Works through the queue of Disconnect and CoA requests (docs/safety.md#disconnects). A slow router holds up only its own. */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { CoaAnswer } from '@proxpanel/contracts/radius/coa';
import type { Batch, CoaQueue, CoaRequest, RouterTarget, SendRequests, SentBatch } from '../coa-ports.ts';
import type { ColumnSeal } from '../seal-column.ts';

/** `off`: no router has the switch on, or this server takes no writes. */
const PAUSE_MS = { behind: 10, busy: 250, off: 3_000 } as const;
const PRUNE_INTERVAL_MS = 60_000;
/** A request that could not start this soon after its check stays queued, and is checked again. */
const MAX_CHECK_AGE_MS = 3_000;
/** A process that was frozen must not repeat what it sent before. */
const MAX_REPEAT_AGE_MS = 8_000;

export interface SenderDeps {
  readonly queue: CoaQueue;
  readonly send: SendRequests;
  readonly seal: Pick<ColumnSeal, 'open'>;
  /** This server is main or standalone, and takes writes. */
  readonly takesWrites: () => boolean;
  /** A clock that also runs while the machine is suspended. */
  readonly bootMs: () => number;
  readonly log: { warn(fields: object, message: string): void };
}

type Pace = keyof typeof PAUSE_MS | 'idle';

export interface Sender {
  tick(signal: AbortSignal): Promise<void>;
  pauseMs(idleMs: number): number;
  /** Returns a new Fault for each minute in which the overdue requests have not become fewer. */
  failure(): Fault | undefined;
}

export function createSender(deps: SenderDeps): Sender {
  const { queue, log } = deps;
  /** The batches whose answers are not stored yet. null: still being sent. */
  const running = new Map<Batch, SentBatch | null>();
  let pace: Pace = 'off';
  let prunedMs = -Infinity;
  const overdue = watchOverdue(queue);

  const storeAnswers = async (): Promise<void> => {
    const sent = [...running.values()].filter((batch) => batch !== null);
    // Another main sends these requests again.
    if (sent.length > 0 && deps.takesWrites()) await queue.record(sent);
    for (const [batch, result] of running) if (result !== null && sent.includes(result)) running.delete(batch);
  };

  const startBatches = async (signal: AbortSignal): Promise<void> => {
    for (const batch of await queue.take([...running.keys()])) {
      running.set(batch, null);
      void sendBatch(deps, batch, signal).then((answers) => running.set(batch, { ...batch, answers }));
    }
  };

  const work = async (signal: AbortSignal): Promise<Pace> => {
    await storeAnswers();
    if (!deps.takesWrites()) return 'off';
    const { isOn, needsPlan, hasDue } = await queue.backlog();
    const hasWork = needsPlan || hasDue;
    const { heldCount, hasMore } = needsPlan ? await queue.plan() : { heldCount: 0, hasMore: false };
    if (heldCount > 0)
      log.warn({ count: heldCount }, 'disconnects are held until an admin confirms them on the Routers page');
    if (!isOn) return 'off';
    if (hasWork) await startBatches(signal);
    if (deps.bootMs() - prunedMs >= PRUNE_INTERVAL_MS) {
      prunedMs = deps.bootMs();
      await queue.prune();
      await overdue.count();
    }
    if (hasMore) return 'behind';
    return hasWork ? 'busy' : 'idle';
  };

  return {
    pauseMs: (idleMs) => ({ ...PAUSE_MS, idle: idleMs })[running.size > 0 && pace === 'idle' ? 'busy' : pace],
    failure: () => overdue.failure(),
    async tick(signal) {
      // The pace after a failure.
      pace = 'idle';
      pace = await work(signal);
      if (pace === 'off') overdue.forget();
    },
  };
}

/** A change for all sessions rightly takes many minutes. So the sign of a fault is not a long queue, but one that does not shrink. */
function watchOverdue(queue: CoaQueue): { count(): Promise<void>; forget(): void; failure(): Fault | undefined } {
  let lastCount = 0;
  let failure: Fault | undefined;
  return {
    async count() {
      const count = await queue.countOverdue();
      const why = say('The queue of Disconnect and CoA requests does not shrink. Overdue requests: {count}.', {
        count,
      });
      failure = count > 0 && count >= lastCount ? new Fault('BUSY', why) : undefined;
      lastCount = count;
    },
    forget() {
      [lastCount, failure] = [0, undefined];
    },
    failure: () => failure,
  };
}

/** Returns as `SentBatch.answers`, and never throws. */
export async function sendBatch(
  deps: Omit<SenderDeps, 'queue'>,
  { target, requests }: { target: RouterTarget; requests: readonly CoaRequest[] },
  signal: AbortSignal,
): Promise<(CoaAnswer | null)[]> {
  const checkedMs = deps.bootMs();
  const maySend = (isRepeat: boolean): boolean =>
    deps.takesWrites() && deps.bootMs() - checkedMs < (isRepeat ? MAX_REPEAT_AGE_MS : MAX_CHECK_AGE_MS);
  try {
    return await deps.send({ target, secret: deps.seal.open(target.sealedSecret), requests, maySend, signal });
  } catch (error) {
    deps.log.warn(
      { router_id: target.routerId, ...errorFields(error) },
      'sending Disconnect or CoA requests to a router failed',
    );
    return requests.map(() => ({ outcome: 'no_answer', error_cause: null }));
  }
}
