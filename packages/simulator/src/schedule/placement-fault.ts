/** An admin's choice of which server should be main, as data. */
import { durationInWords } from '@proxpanel/contracts/messages/say';

export interface PlacementFault {
  readonly kind: 'placement';
  readonly choice: 'prefer' | 'schedule' | 'never_promote' | 'cancel';
  readonly to: number;
  /** The healthy time of a preferred main, or the time until a scheduled switchover. */
  readonly afterMs: number;
}

export function describePlacement({ choice, to, afterMs }: PlacementFault): string {
  const [server, time] = [`server ${String(to)}`, durationInWords(afterMs)];
  return {
    prefer: `an admin prefers ${server} as main, once it has been healthy for ${time}`,
    schedule: `an admin schedules a switchover to ${server} in ${time}`,
    never_promote: `an admin turns automatic promotion of ${server} off`,
    cancel: 'an admin cancels the preferred main and the scheduled switchover',
  }[choice];
}
