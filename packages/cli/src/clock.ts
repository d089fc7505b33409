import { createClock } from '@proxpanel/adapters/host/clock';

/** The clock of all commands. */
export const clock = createClock();
