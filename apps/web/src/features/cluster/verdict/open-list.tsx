import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Finding } from '@proxpanel/contracts/health/verdict';
import { isOldNews } from '@proxpanel/contracts/health/verdict-levels';
import { useQuery } from '@tanstack/react-query';
import { Link } from 'react-router';
import { statusQuery } from '../../../api/cluster-status.ts';
import { Banner } from '../../../ui/banner.tsx';
import { findingText } from '../finding-text.ts';
import { openListIn } from '../shown-findings.ts';
import { pageOfFinding } from './page-of-finding.ts';

/**
 * After a failover, says on the dashboard too that something is left to do. Sends no request of its own, because `ServerSign`
 * polls the status on every page. `ServerSign` polls only for admins. So only admins see this banner.
 */
export function OpenList() {
  const { data: finding = null } = useQuery({ ...statusQuery, select: shownList, enabled: false });
  const page = finding === null ? null : pageOfFinding(finding);
  if (finding === null || page === null) return null;
  return (
    // Once a secondary follows again, the open tasks endanger nothing.
    <Banner tone={finding.level === 'protected' ? 'neutral' : 'warn'}>
      <p>
        {findingText(finding).sentence}{' '}
        <Link to={page} className="font-medium underline">
          {t`Open Recovery`}
        </Link>
      </p>
    </Banner>
  );
}

function shownList(status: ClusterStatus): Finding | null {
  const finding = openListIn(status);
  return finding === null || isOldNews(finding, status.verdict) ? null : finding;
}
