import { t } from '@lingui/core/macro';
import { notLoaded } from '../api/not-loaded.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { CompanyCard } from '../features/panel/company/company-card.tsx';
import { RadiusCard } from '../features/panel/company/radius-card.tsx';
import { TimeZoneCard } from '../features/panel/company/time-zone-card.tsx';
import { RetentionCard } from '../features/panel/retention/retention-card.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useTitle } from '../ui/use-title.ts';

/** Settings → Company. */
export function CompanyPage() {
  useTitle(t`Company`);
  const settings = useApiQuery('readPanelSettings');
  if (settings.data === undefined) return <NotLoaded {...notLoaded(settings)} />;
  return (
    <div className="flex flex-col gap-4">
      <CompanyCard row={settings.data} />
      <RadiusSettings />
      <RetentionCard />
    </div>
  );
}

function RadiusSettings() {
  const settings = useApiQuery('readRadiusSettings');
  if (settings.data === undefined) return <NotLoaded {...notLoaded(settings)} />;
  return (
    <>
      <TimeZoneCard row={settings.data} />
      <RadiusCard row={settings.data} />
    </>
  );
}
