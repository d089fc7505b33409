/**
 * Rows of the table in `find-blockers.ts` about this server: an admin's switches, whether its data match main's, and its
 * running operations.
 */
import { WITHOUT_ADMIN, ALL_ASKERS, UNLESS_EMERGENCY, when, type BlockRow } from './rule.ts';
import { whyOffOrPaused, type OffOrPausedCode } from './off-or-paused.ts';
import type { DatabaseFacts } from '../decision/observation.ts';
import { whyAndRemedy } from '../replication/replay.ts';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export const ROWS_OF_SELF: readonly BlockRow[] = [
  offOrPausedRow('switched_off'),
  {
    code: 'manual_only',
    blocks: WITHOUT_ADMIN,
    why: ({ self }) => when(self.isManualOnly === true, () => say('This server is never promoted automatically.')),
  },
  // Perhaps main is only silent because somebody works on it.
  { ...offOrPausedRow('hold'), warnsAdmin: true },
  offOrPausedRow('flapping'),
  {
    code: 'cloning',
    blocks: ALL_ASKERS,
    why: ({ self }) => when(self.cloning, () => say("The copy of main's database is not complete.")),
  },
  {
    code: 'not_in_recovery',
    blocks: ALL_ASKERS,
    // While the database is being copied, it may be in any state. The row `cloning` already blocks during the copy.
    why: ({ self, database }) => when(!self.cloning && database.state !== 'recovery', () => notInRecovery(database)),
  },
  // The page shows the reasons in this order. Replay problems come before `diverged` and `unproved`, because this server can
  // compare its data with main only after replay has finished.
  {
    code: 'replay_paused',
    blocks: UNLESS_EMERGENCY,
    why: ({ database }) => whyAndRemedy(database.replay, 'replay_paused'),
  },
  {
    code: 'replay_cannot_end',
    blocks: UNLESS_EMERGENCY,
    why: ({ database }) => whyAndRemedy(database.replay, 'replay_cannot_end'),
  },
  {
    code: 'replay_cannot_end',
    blocks: ['emergency'],
    // If `remedy` is null, this panel can repair replay by a restart of PostgreSQL. An admin's promotion begins with that
    // restart, so this row does not block the promotion.
    why: ({ database }) => (database.replay?.remedy === null ? [] : whyAndRemedy(database.replay, 'replay_cannot_end')),
  },
  {
    code: 'diverged',
    blocks: UNLESS_EMERGENCY,
    why: ({ self }) => when(self.standing === 'diverged', () => say('This server must rejoin first.')),
  },
  {
    code: 'unproved',
    blocks: UNLESS_EMERGENCY,
    why: ({ self }) =>
      when(self.standing === 'unproved', () =>
        say("This server's data were not compared with main's since it took writes or left main's history."),
      ),
  },
  {
    code: 'fenced',
    blocks: UNLESS_EMERGENCY,
    why: ({ self }) =>
      when(self.fenced && self.standing !== 'diverged', () =>
        say('This server was superseded and does not follow the new main yet.'),
      ),
  },
  {
    code: 'shutting_down',
    blocks: ['planned'],
    why: ({ self }) => when(self.shutdown !== undefined, () => say('This server is shutting down.')),
  },
  {
    code: 'not_caught_up',
    blocks: WITHOUT_ADMIN,
    warnsAdmin: true,
    why: ({ self }) =>
      when(self.mustCatchUp === true, () =>
        say('This server was shut down while main went on, and has not caught up since.'),
      ),
  },
  {
    code: 'operation_running',
    blocks: ALL_ASKERS,
    why: ({ self }) =>
      when(self.operation !== null, () =>
        say('This server is busy with {operation}.', { operation: self.operation ?? '' }),
      ),
  },
  {
    code: 'promise_runs',
    blocks: ALL_ASKERS,
    why: ({ self: { promisedUntilMs }, nowMs }) => {
      // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, and the boot clock is above 0.
      if (promisedUntilMs === null || promisedUntilMs <= nowMs) return [];
      const left = { left_ms: promisedUntilMs - nowMs };
      return [say('This server promised main not to be promoted for {left_ms}.', left)];
    },
  },
  {
    code: 'grant_open',
    blocks: ALL_ASKERS,
    why: ({ self: { handover } }) =>
      when(handover !== null && (handover.state === 'asked' || handover.state === 'granted'), () =>
        say('A switchover is not settled yet.'),
      ),
  },
];

function offOrPausedRow(code: OffOrPausedCode): BlockRow {
  return {
    code,
    blocks: WITHOUT_ADMIN,
    why: (view) => whyOffOrPaused(view, 'time_left').filter((reason) => reason.code === code),
  };
}

function notInRecovery({ state }: DatabaseFacts): Sentence {
  switch (state) {
    case 'down':
      return say("This server's database does not answer; start it first.");
    case 'starting':
      return say("This server's database is still starting; try again in a moment.");
    default:
      return say("This server's database takes writes: it is no replica that could be promoted.");
  }
}
