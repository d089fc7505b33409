/** One try of a request, on this server or on main, and what its result says about a repeat. */
import { TempFile } from '@proxpanel/adapters/temp-file';
import type { RelayedReply, RelayedRequest, RelayPort } from '@proxpanel/cluster/ports/forwarding-ports';
import { outcomeUnknown } from '@proxpanel/contracts/api/copy-wait';
import { Fault } from '@proxpanel/contracts/fault';
import { RawReply, type StreamReply } from '../../endpoints/raw-reply.ts';
import { faultOf, READ_ONLY_SENTENCE } from '../../error-mapping.ts';

export type Reply = RawReply | StreamReply;

export interface Job {
  /** What main would get. null: main does not know the caller. */
  readonly request: (Omit<RelayedRequest, 'body'> & { readonly body: RelayedRequest['body'] | TempFile }) | null;
  /** A dry run saves nothing, however it ends. */
  readonly isDryRun?: boolean;
  readonly isLong?: boolean | undefined;
  readonly sessionExpiresAtMs: number;
  readonly signal: AbortSignal;
  readonly runHere: () => Promise<Reply>;
}

export type Attempt =
  | {
      readonly outcome: 'answered';
      readonly status: number;
      readonly reply: Reply;
      readonly position?: bigint | null;
      /** An error without one of the panel's codes. */
      readonly isFromProxy?: boolean;
    }
  /** `refused` is final. `unavailable` and `unreachable` saved nothing, and may pass. */
  | { readonly outcome: 'refused' | 'unavailable' | 'unreachable' | 'unknown'; readonly fault: Fault };

export interface SendDeps extends Pick<RelayPort, 'send'> {
  readonly nowMs: () => number;
}

export async function tryHere(job: Pick<Job, 'runHere'>): Promise<Attempt> {
  try {
    return { outcome: 'answered', status: 200, reply: await job.runHere() };
  } catch (error) {
    const fault = faultOf(error);
    if (fault === null) throw error;
    if (fault.details.reasons?.some(({ code }) => code === 'outcome_unknown')) return { outcome: 'unknown', fault };
    return { outcome: fault.status === 503 ? 'unavailable' : 'refused', fault };
  }
}

export async function tryOnMain(deps: SendDeps, job: Job, timeoutMs: number): Promise<Attempt> {
  if (job.request === null) return refusedSession();
  try {
    const given = job.request.body;
    const body = given instanceof TempFile ? await given.read(0, given.size) : given;
    const reply = await deps.send({ ...job.request, body }, timeoutMs, job.signal);
    return attemptOf(reply, job.sessionExpiresAtMs <= deps.nowMs());
  } catch (error) {
    if (job.signal.aborted) return { outcome: 'unknown', fault: outcomeUnknown() };
    if (!(error instanceof Fault) || error.status < 500) throw error;
    if (error.code === 'OUTCOME_UNKNOWN') return { outcome: 'unknown', fault: error };
    return { outcome: 'unreachable', fault: notForwarded('main_unreachable', error.message) };
  }
}

function attemptOf(reply: RelayedReply, hasSessionExpired: boolean): Attempt {
  const { status, position } = reply;
  const code = status < 400 ? undefined : /"code":"([A-Z_]+)"/.exec(reply.body.toString())?.[1];
  // Main may be older, or its clock wrong. Its 401 would end a session that is valid here.
  if (code === 'NOT_SIGNED_IN' && !hasSessionExpired) return refusedSession();
  if (status === 503 && code !== undefined) return mainUnavailable();
  // An older main, or its proxy, gives a whole upload only a fixed time.
  if (status === 408 && code === undefined) return { outcome: 'refused', fault: uploadCutOff() };
  // This includes the errors of a proxy in front of main.
  if (status > 500) return { outcome: 'unknown', fault: outcomeUnknown() };
  const isFromProxy = status >= 400 && code === undefined;
  return { outcome: 'answered', status, reply: new RawReply(reply), position, isFromProxy };
}

function refusedSession(): Attempt {
  const why =
    'Main does not accept this session from another server. Sign in on main, or compare their versions and clocks.';
  return { outcome: 'refused', fault: notForwarded('session_refused', why) };
}

function uploadCutOff(): Fault {
  const sentence =
    'Main did not wait for the whole request. Nothing was saved: send it to main itself, or split the file.';
  return new Fault('MAIN_UNREACHABLE', sentence);
}

export function checkUnfinished(): Fault {
  return new Fault('MAIN_UNREACHABLE', 'Main did not finish the preview. Nothing was saved: try again.');
}

export function mainUnavailable(): Attempt {
  return { outcome: 'unavailable', fault: notForwarded('main_unavailable', 'No server takes writes now.') };
}

export function notForwarded(code: string, sentence: string): Fault {
  return new Fault('READ_ONLY', READ_ONLY_SENTENCE, { reasons: [{ code, sentence }] });
}

/** Returns the reply, or throws the fault. */
export function settle(attempt: Attempt): Reply {
  if (attempt.outcome === 'answered') return attempt.reply;
  throw attempt.outcome === 'unknown' ? outcomeUnknown() : attempt.fault;
}
