import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { bytesText } from '../../../ui/format.ts';
import { Said } from '../said.tsx';

/** Shows how much data would be lost, and how well this is known. */
export function LossForecast({ promote: { loss_forecast: forecast } }: Pick<ClusterStatus, 'promote'>) {
  // A planned change loses nothing, and the text above already says so.
  if (forecast === null) return null;
  const { loss_bytes: lossBytes } = forecast;
  return (
    <section aria-label={t`Loss forecast`} className="flex items-start gap-4 rounded-lg border border-line px-4 py-3">
      <div className="shrink-0">
        <p className="text-xs text-ink-2">{t`Loss forecast`}</p>
        <p className={`text-2xl/6.5 font-semibold ${lossBytes === 0 ? '' : 'text-bad'}`}>{bytesText(lossBytes)}</p>
      </div>
      <p className="text-sm text-ink-2">
        <Said of={forecast} />
      </p>
    </section>
  );
}
