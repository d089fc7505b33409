/** A main that is read-only without its panel. Only the panel may open its writes, because it first asks who is main. */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

/** After a boot, the panel starts within this time of PostgreSQL. */
export const PANEL_START_MS = 30_000;

export function sayPanelIsMissing(main: string, command: string | null): readonly [Sentence, Sentence] {
  return [
    say('{main} is read-only, and its panel does not answer: nobody can save.', { main }),
    command === null
      ? say('After a restart, its panel needs a moment.')
      : inTurn(
          say('Start the panel on {main}. Do not promote its PostgreSQL by hand.', { main }),
          say('Run: {command}', { command }),
        ),
  ];
}
