/** Explains why replay has stopped (docs/safety.md#replay, "paused by hand" and "cannot end"). */
import type { LowerSetting, ReplayFacts } from '../decision/observation.ts';
import type { Reason } from '@proxpanel/contracts/primitives';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

export type ReplayCode = 'replay_paused' | 'replay_cannot_end';

/**
 * Returns why replay cannot reach the end of the received WAL. null: replay can reach it, or nobody has checked this yet.
 */
export function whyReplayStopped(replay: ReplayFacts | null | undefined): Reason<ReplayCode> | null {
  if (replay?.state === 'paused_by_hand') {
    const why = say("Main's WAL is not replayed here: somebody has paused that by hand.");
    return { code: 'replay_paused', ...why };
  }
  if (replay?.state !== 'stopped') return null;
  const why =
    replay.lowerSettings.length === 0
      ? say("PostgreSQL's log says why.")
      : inTurn(sayLowerSettings(replay.lowerSettings), say("PostgreSQL needs at least main's value."));
  return {
    code: 'replay_cannot_end',
    ...inTurn(say("Main's WAL is not replayed here any more:"), why, say('A promotion would end this PostgreSQL.')),
  };
}

/**
 * Returns one sentence that says why replay has stopped and how to repair it. Empty if replay has not stopped for the reason
 * `code`.
 */
export function whyAndRemedy(replay: ReplayFacts | null | undefined, code: ReplayCode): readonly Sentence[] {
  const why = whyReplayStopped(replay);
  if (why?.code !== code) return [];
  const { sentence, said } = why;
  if (replay?.remedy === null) return [inTurn(why, say("This panel restarts it with main's values."))];
  if (replay?.remedy === undefined) return [{ sentence, said }];
  return [inTurn(why, say('Run this here: {command}', { command: replay.remedy }))];
}

/** Says, for example, `max_connections is 100 here and 200 on main; max_wal_senders is … on main.`. */
export function sayLowerSettings(settings: readonly LowerSetting[]): Sentence {
  const last = settings.length - 1;
  return inTurn(
    ...settings.map(({ name, own, mains }, index) =>
      index === last
        ? say('{name} is {own} here and {mains} on main.', { name, own, mains })
        : say('{name} is {own} here and {mains} on main;', { name, own, mains }),
    ),
  );
}
