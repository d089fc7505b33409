/** Conditions of the processes of this server's PostgreSQL. */
import { say } from '@proxpanel/contracts/messages/say';
import { ownRemedy } from './briefs.ts';
import { check } from './check.ts';
import type { VerdictRow } from './rule.ts';

export const ROWS_OF_PROCESSES: readonly VerdictRow[] = [
  check({
    code: 'postgres_orphans',
    rank: 'no_spare',
    incident: 'availability',
    doctorTopic: 'postgresql',
    when: ({ orphans }) =>
      orphans && {
        message: say('PostgreSQL cannot start while these processes of its last run are left: {pids}.', {
          pids: orphans.pids,
        }),
        remedy: say('End them, and then start PostgreSQL.'),
        command: orphans.command,
      },
    brief: ownRemedy,
  }),
];
