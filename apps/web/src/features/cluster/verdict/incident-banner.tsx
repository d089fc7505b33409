import { t } from '@lingui/core/macro';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import type { Rank } from '@proxpanel/contracts/health/verdict-levels';
import { Link } from 'react-router';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { findingText } from '../finding-text.ts';
import { findingLevelText } from '../words.ts';

const incidentRanks: ReadonlySet<Rank> = new Set<Rank>(['no_writer', 'two_writers', 'missing_data']);

/** Says whether everybody who works in the panel should see the headline. */
export function isIncident({ level, rank = 'none' }: Verdict): boolean {
  return level === 'act_now' || (level === 'at_risk' && incidentRanks.has(rank));
}

/** The headline of an incident, above the pages that do not show it. The link leads to its button. */
export function IncidentBanner({ verdict }: { verdict: Verdict }) {
  return (
    <section aria-label={t`Incident`} className="mb-5 print:hidden">
      <Banner tone={verdict.level === 'act_now' ? 'bad' : 'warn'}>
        <p>
          <strong className="font-semibold">{findingLevelText(verdict)}:</strong> {findingText(verdict).sentence}{' '}
          <Link to={CLUSTER_TAB} className="font-medium whitespace-nowrap underline">
            {t`Open Cluster`}
          </Link>
        </p>
      </Banner>
    </section>
  );
}
