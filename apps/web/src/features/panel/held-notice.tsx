import { plural, t } from '@lingui/core/macro';
import { Link } from 'react-router';
import { useCoaStatus } from '../../api/coa.ts';
import { Banner } from '../../ui/banner.tsx';

export function heldText(count: number): string {
  return plural(count, { one: '# disconnect waits for an admin.', other: '# disconnects wait for an admin.' });
}

/** Leads from the dashboard to the disconnects that wait. */
export function HeldNotice() {
  const count = useCoaStatus({ poll: true }).data?.held.count ?? 0;
  if (count === 0) return null;
  return (
    <div className="mb-5">
      <Banner tone="warn" role="status">
        <p>
          {heldText(count)} <Link className="font-medium underline" to="/routers">{t`Review them`}</Link>
        </p>
      </Banner>
    </div>
  );
}
