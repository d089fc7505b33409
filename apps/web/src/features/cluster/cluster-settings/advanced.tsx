import { t } from '@lingui/core/macro';
import { type ReactNode } from 'react';
import { useTypedSettings } from '../../../stores/cluster-page.ts';
import { ErrorBoundary } from '../../../ui/error-boundary.tsx';
import { FoldedCard } from '../../../ui/folded-card.tsx';

/** The folded section of Settings. It starts open if numbers are unsaved. */
export function Advanced({ children }: { children: ReactNode }) {
  const isUnsaved = useTypedSettings(({ typed }) => Object.keys(typed).length > 0);
  const summary = (
    <span className="flex flex-wrap gap-x-3">
      <h2 className="font-semibold">{t`Advanced`}</h2>
      <span className={isUnsaved ? 'text-warn' : 'text-muted'}>
        {isUnsaved ? t`Unsaved changes` : t`Rejoin, timers and limits`}
      </span>
    </span>
  );
  return (
    <FoldedCard label={t`Advanced`} summary={summary} anchor="advanced" startsOpen={isUnsaved}>
      <div className="pt-1.5 pb-4.5">
        <ErrorBoundary part={t`Advanced`}>{children}</ErrorBoundary>
      </div>
    </FoldedCard>
  );
}
