import { t } from '@lingui/core/macro';
import { useLastReply } from '../../../api/cluster-status.ts';
import { durationText } from '../../../ui/format.ts';
import { TimeText } from '../../../ui/server-time.tsx';
import { useIsStale } from './shown-verdict.ts';

/**
 * Shows the age of the data, but not on narrow screens. New data: a filled circle and "Live". Old data: an empty circle and
 * "Updated 34 s ago".
 */
export function Freshness() {
  const isStale = useIsStale();
  const readReply = useLastReply();
  const textAt = (nowMs: number): string => {
    const age = durationText(nowMs - (readReply()?.serverMs ?? nowMs));
    return isStale ? t`Updated ${age} ago` : t`Live · ${age} ago`;
  };
  return (
    <p className="flex items-center gap-2 text-sm whitespace-nowrap text-muted max-md:hidden">
      <span
        aria-hidden="true"
        className={`size-2 rounded-full forced-color-adjust-none ${isStale ? 'border-2 border-line-strong' : 'bg-good-fill'}`}
      />
      <TimeText read={textAt} />
    </p>
  );
}
