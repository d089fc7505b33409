import { t } from '@lingui/core/macro';
import type { Change, ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { ReactNode } from 'react';
import { measuredText } from '../../../ui/format.ts';
import type { Band, Lane } from '../../../ui/swim-lanes.tsx';
import { presentStep, stepWords, type Places } from './change-words.ts';

/** One row for each server. A step stands in the row of the server that does it. */
export function lanesOf(operation: ShownOperation, places: Places): Lane[] {
  const steps = operation.change?.steps ?? [];
  return (['from', 'to'] as const)
    .filter((side) => steps.some(({ by }) => by.includes(side)))
    .map((side) => ({
      name: places[side],
      cells: steps.map(({ name, by, state }) =>
        by.includes(side) ? { word: stepWords(name, operation, places)[side] ?? '', state } : null,
      ),
    }));
}

/** Says during which steps customers can write, and where. `waiting`: the word for the steps in which writes still wait. */
export function writesOf({ kind, change }: ShownOperation, places: Places, waiting: ReactNode): Band[] {
  if (change === undefined) return [];
  const { steps, state, writes_shut_ms: waitedMs } = change;
  const present = presentStep(change);
  // The number of steps that have ended or run now.
  const reached = state === 'completed' || present === -1 ? steps.length : present + 1;
  const opens = steps.findIndex(({ name }) => name === 'record') + 1;
  const isPlanned = kind === 'switchover';
  const shuts = isPlanned ? steps.findIndex(({ name }) => name === 'shut') : 0;
  if (state === 'rolled_back' || state === 'failed') {
    // If main is lost and the change failed, nobody knows whether customers can write.
    return isPlanned ? rolledBack(change, places, shuts, waitedMs) : [];
  }
  const middle = Math.min(opens, Math.max(shuts, reached));
  const bands: Band[] = [
    { from: 0, to: shuts, word: goOn(places.from, shuts), tone: 'good', isReached: true },
    {
      from: shuts,
      to: middle,
      word: waitedMs === null ? waiting : waitedText(waitedMs),
      tone: 'warn',
      isReached: true,
    },
    { from: middle, to: opens, word: middle === shuts ? t`wait` : t`still wait`, tone: 'warn', isReached: false },
    {
      from: opens,
      to: steps.length,
      word: t`go on in ${{ place: places.to }}`,
      tone: 'good',
      isReached: reached > opens,
    },
  ];
  return bands.filter(({ from, to }) => to > from);
}

function waitedText(waitedMs: number): string {
  return waitedMs < 1 ? t`waited` : t`waited, ${{ duration: measuredText(waitedMs) }}`;
}

/** Leaves out the server's name if the text has the width of only one step. */
function goOn(place: string, steps: number): string {
  return steps === 1 ? t`go on` : t`go on in ${place}`;
}

function rolledBack({ steps }: Change, { from }: Places, shuts: number, waitedMs: number | null): Band[] {
  const failed = steps.findIndex(({ state }) => state === 'failed');
  const end = waitedMs === null ? shuts : Math.max(shuts, failed) + 1;
  const bands: Band[] = [
    { from: 0, to: shuts, word: goOn(from, shuts), tone: 'good', isReached: true },
    { from: shuts, to: end, word: t`waited, ${{ duration: measuredText(waitedMs) }}`, tone: 'warn', isReached: true },
    { from: end, to: steps.length, word: t`go on in ${from}`, tone: 'good', isReached: true },
  ];
  return bands.filter((band) => band.to > band.from);
}
