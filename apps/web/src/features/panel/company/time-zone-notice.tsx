import { t } from '@lingui/core/macro';
import { isUtc } from '@proxpanel/contracts/values/time-zone';
import { Link } from 'react-router';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useMe } from '../../../api/session.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { browserZone } from '../../../stores/time-zone.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';

/** null: the browser has no zone to offer, because it is in UTC too, or knows only its offset. */
function offeredZone(): string | null {
  const zone = browserZone();
  return /^(?!Etc\/Unknown)\w+\//.test(zone) && !isUtc(zone) ? zone : null;
}

/** Offers an admin the browser's zone while the business time zone is UTC, and nobody has chosen that. */
export function TimeZoneNotice() {
  const me = useMe().data;
  const zone = offeredZone();
  return me?.user.role === 'admin' && me.writes.allowed && zone !== null ? <ZoneOffer zone={zone} /> : null;
}

function ZoneOffer({ zone }: { zone: string }) {
  const row = useApiQuery('readRadiusSettings').data;
  const change = useApiAction('changeRadiusSettings', ({ settings }) => {
    toast.success(t`The time zone is ${{ zone: settings.time_zone }}.`);
  });
  if (row?.needs_time_zone !== true || change.isSuccess) return null;
  const choice = (timeZone: string) => ({
    busy: change.isPending && change.variables.body.time_zone === timeZone,
    disabled: change.isPending,
    onClick: () => {
      change.mutate({ body: { time_zone: timeZone, row_version: row.row_version } });
    },
  });
  return (
    <div className="mb-5 flex flex-col gap-2">
      <Banner tone="info" role="status">
        <p>{t`Nobody has chosen a time zone yet, so bandwidth rules, quota days and validity follow UTC.`}</p>
        <div className="flex flex-wrap items-center gap-3">
          <Button kind="primary" {...choice(zone)}>{t`Use ${zone}`}</Button>
          <Button {...choice(row.settings.time_zone)}>{t`Dismiss and keep UTC`}</Button>
          <Link className="font-medium underline" to="/settings/company">{t`Choose another zone`}</Link>
        </div>
      </Banner>
      <FormFault fault={shownFault(change.error)} />
    </div>
  );
}
