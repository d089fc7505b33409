import { say } from '@proxpanel/contracts/messages/say';
import { seeDetails } from './briefs.ts';
import { check } from './check.ts';
import type { VerdictRow } from './rule.ts';

/** Also on a secondary, whose RADIUS answers by its own copy of the rules (docs/settings.md#time-zone). */
export const ROW_OF_UNKNOWN_TIME_ZONE: VerdictRow = check({
  code: 'time_zone_unknown',
  doctorTopic: 'postgresql',
  when: ({ unknownTimeZone }) =>
    unknownTimeZone !== null && {
      message: say(
        'PostgreSQL does not know the time zone "{zone}", so rules and quotas go by "{used}".',
        unknownTimeZone,
      ),
      remedy: say(
        'Update the package tzdata and install tzdata-legacy, or enter the current name of the zone in Settings.',
      ),
    },
  brief: seeDetails,
});
