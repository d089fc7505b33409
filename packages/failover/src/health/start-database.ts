/** What an admin can do about a PostgreSQL that does not run. */
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { VerdictFacts } from './facts.ts';

/** Names the command that starts this server's PostgreSQL. Empty: it is not known. */
export function sayStart({ startCommand: command }: VerdictFacts): Sentence {
  return inTurn(command == null ? null : say('Run: {command}', { command }));
}

/** Only a secondary can take over from a main whose database is down. So an admin has to open the page of that secondary. */
export function sayRemedyOfDatabase(isHere: number, other: string | null): Sentence {
  if (other === null) return say('Start it again; its log says why it ended.');
  return isHere === 1
    ? say('Start it again. If it does not start and {other} has not taken over, promote {other} on its page.', {
        other,
      })
    : say('Start it there. If it does not start, promote {other}.', { other });
}
