/** Rows of the table in `find-blockers.ts`. They find that this server is cut off, and main is not (docs/safety.md#isolation). */
import { say } from '@proxpanel/contracts/messages/say';
import { mainOf } from '../decision/silence.ts';
import { LONG_OUTAGE_MS } from '../decision/witnesses.ts';
import { when, type BlockRow, type CandidateView } from './rule.ts';

export const ROWS_OF_ISOLATION: readonly BlockRow[] = [
  {
    code: 'no_witness',
    blocks: ['automatic'],
    warnsAdmin: true,
    why: (view) => {
      const sinceMs = view.isolation?.isolatedSinceMs ?? null;
      // While main is heard, one lost round is not worth a warning.
      const matters = sinceMs !== null && (isMainUnheard(view) || view.nowMs - sinceMs >= LONG_OUTAGE_MS);
      return when(matters, () => say('This server reaches no witness, so its own network may be down.'));
    },
  },
  {
    code: 'main_answers_elsewhere',
    blocks: ['automatic'],
    warnsAdmin: true,
    why: (view) => {
      const address = view.isolation?.mainAnswersAt ?? null;
      if (address === null || !isMainUnheard(view)) return [];
      return [say('Main answers at {address} and takes writes: only the link to it is cut.', { address })];
    },
  },
];

function isMainUnheard(view: CandidateView): boolean {
  return !view.database.walFlows && mainOf(view)?.apiSilent === true;
}
