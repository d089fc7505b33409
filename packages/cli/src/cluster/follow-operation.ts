/** Prints an operation's phases as they happen, until it has ended. */
import type { Operation, Phase } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { askPatiently } from './retry.ts';
import type { OpenPanel } from './panel.ts';
import type { Terminal } from '../terminal.ts';

const PAUSE_MS = 250;
/** Time limit for the whole operation. In a large database, one checkpoint may already take ten minutes. */
const LIMIT_MS = 3_600_000;

/** Resolves with the ended operation. Rejects with the panel's fault when the operation could not be read for a minute. */
export async function followOperation(
  { api, clock, pollUntil }: OpenPanel,
  id: string,
  say: (line: string) => void,
): Promise<Operation> {
  const said = new Map<string, string>();
  let last: Operation | null = null;
  // This server's part of the operation may begin later, so the panel may not find it yet.
  const ask = askPatiently(clock, () => api.call('operation', { params: { id } }), ['NOT_FOUND']);
  const ended = await pollUntil(
    async () => {
      const answer = await ask();
      if (answer === null) return false;
      last = answer;
      for (const phase of last.phases) tell(phase, said, say);
      return last.state !== 'running';
    },
    { limitMs: LIMIT_MS, pauseMs: PAUSE_MS },
  );
  if (!ended || last === null)
    throw new Fault('BUSY', 'The operation has not ended within an hour; ask for the status.');
  return last;
}

function tell(phase: Phase, said: Map<string, string>, say: (line: string) => void): void {
  const line = describePhase(phase);
  if (phase.state === 'pending' || said.get(phase.name) === line) return;
  said.set(phase.name, line);
  say(line);
}

export function describePhase({ name, state, detail, started_at: begun, finished_at: ended }: Phase): string {
  const word = { pending: 'waits', running: 'runs', completed: 'done', failed: 'FAILED', skipped: 'skipped' }[state];
  const seconds =
    begun === null || ended === null ? '' : ` ${((Date.parse(ended) - Date.parse(begun)) / 1_000).toFixed(1)} s`;
  return `  ${word.padEnd(8)} ${name.padEnd(18)}${seconds}${detail === null ? '' : `  ${detail}`}`.trimEnd();
}

/**
 * Prints the outcome of a completed operation.
 *
 * @throws Fault BLOCKED with the operation's own sentence when it failed or was undone.
 */
export function reportOutcome({ state, outcome, kind }: Operation, terminal: Terminal): void {
  const sentence = outcome ?? `The operation ${kind} is ${state}.`;
  if (state !== 'completed') throw new Fault('BLOCKED', sentence);
  terminal.say(sentence);
}
