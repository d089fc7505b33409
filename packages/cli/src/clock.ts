import { createClock } from '../host/clock.ts';

/** The clock of all commands. */
export const clock = createClock();
