/** A subscriber without a service has no speed limit and no end, so not everybody may make one. */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

export const serviceNeeded = (): Sentence => say('Choose a service. Only an admin can leave a subscriber without one.');
