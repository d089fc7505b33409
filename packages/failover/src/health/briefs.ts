/**
 * The short wordings of alerts that several rules share (docs/notifications.md#wording). An effect claims only what this server
 * knows, and an action is never bolder than the page's advice.
 */
import { headlineAndRest, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { consequenceOf } from './rule.ts';
import type { BriefWording } from './traits.ts';

/** A server that is cut off cannot know whether another one has taken over. */
export const sayNoWrites = (name: string): Sentence => say('Nobody can save on {name}.', { name });
export const sayCheck = (name: string): Sentence => say('Check {name}.', { name });
export const sayStartPostgres = (name: string): Sentence => say('Start PostgreSQL on {name}.', { name });

export const AT_RISK: Sentence = say('Failover is at risk.');
export const REPAIR: Sentence = say('Press “Repair”.');

/** For a condition without one short action. If the page offers the button “Repair”, the alert names that. */
export const seeDetails: BriefWording = (_names, { act }) => ({
  action: act?.code === 'compare' ? REPAIR : say('See the details.'),
});

/** Like `seeDetails`, with an effect in place of the condition's own sentence. */
export function effectOnly(effect: Sentence): BriefWording {
  return (names, condition) => ({ ...seeDetails(names, condition), effect });
}

/** For a remedy whose first sentence says what to do. */
export const ownRemedy: BriefWording = (_names, condition) => {
  const [action, text] = headlineAndRest(consequenceOf(condition));
  return { action, text };
};

export const atRisk: BriefWording = effectOnly(AT_RISK);
export const twoWriters: BriefWording = effectOnly(say('Two servers may be taking writes.'));
export const checkOther: BriefWording = ({ other }) => ({ action: sayCheck(other) });
