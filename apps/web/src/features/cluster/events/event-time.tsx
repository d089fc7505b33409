import { exactTimeText, timeOfDayText } from '../../../ui/format.ts';

/**
 * Shows the time of day. While the mouse is over it, or the row has the focus, it also shows the exact time, and the time in
 * UTC. The row must have the class `group/row`. Screen readers find both in the row's details.
 */
export function EventTime({ at }: { at: string }) {
  return (
    <span className="group/time relative">
      <time dateTime={at} className="text-muted">
        {timeOfDayText(at)}
      </time>
      <span
        aria-hidden="true"
        className="pointer-events-none absolute hidden start-0 top-full z-20 mt-1 rounded-md bg-raised px-2.5 py-1.5 text-sm whitespace-nowrap text-ink shadow-overlay group-hover/time:block group-focus-visible/row:block print:hidden"
      >
        {exactTimeText(at)}
      </span>
    </span>
  );
}
