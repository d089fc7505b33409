import { t } from '@lingui/core/macro';
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { durationText, measuredText } from '../../../ui/format.ts';
import { TimeText } from '../../../ui/server-time.tsx';

/** Shows how long the change has run so far, and how long the last change took. */
export function ChangeElapsed({ operation: { change, started_at: began } }: { operation: ShownOperation }) {
  const fromMs = Date.parse(change?.started_at ?? began);
  const usualMs = change?.expected_ms ?? null;
  return (
    <p className="text-end max-md:flex max-md:items-baseline max-md:gap-2">
      <TimeText
        aria-hidden="true"
        className="block text-5xl font-semibold tracking-[-0.035em] text-accent"
        read={(nowMs) => durationText(nowMs - fromMs)}
      />
      <span className="text-sm">
        {usualMs === null ? t`so far` : t`so far; last time ${{ duration: measuredText(usualMs) }} in all`}
      </span>
    </p>
  );
}
