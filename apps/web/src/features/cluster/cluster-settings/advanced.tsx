import { t } from '@lingui/core/macro';
import { ChevronDown } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { useTypedSettings } from '../../../stores/cluster-page.ts';
import { ErrorBoundary } from '../../../ui/error-boundary.tsx';

/** The folded section of Settings. It starts open if numbers are unsaved, and says so when it is folded over them. */
export function Advanced({ children }: { children: ReactNode }) {
  const isUnsaved = useTypedSettings(({ typed }) => Object.keys(typed).length > 0);
  const [startsOpen] = useState(isUnsaved);
  return (
    <details
      id="advanced"
      open={startsOpen}
      className="group/advanced min-w-0 scroll-mt-4 rounded-lg border border-line bg-surface"
    >
      <summary className="flex items-center gap-3 rounded-lg px-5 py-3.5 max-md:px-3.5">
        <h2 className="font-semibold">{t`Advanced`}</h2>
        <span className={`group-open/advanced:hidden ${isUnsaved ? 'text-warn' : 'text-muted'}`}>
          {isUnsaved ? t`Unsaved changes` : t`Rejoin, timers and limits`}
        </span>
        <ChevronDown aria-hidden="true" className="ms-auto size-4 shrink-0 text-muted group-open/advanced:rotate-180" />
      </summary>
      <div className="px-5 pb-4.5 max-md:px-3.5">
        <ErrorBoundary part={t`Advanced`}>{children}</ErrorBoundary>
      </div>
    </details>
  );
}
