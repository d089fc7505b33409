import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { useStatus } from '../../../api/cluster-status.ts';
import { checksFor } from '../../../api/members.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { CARD_LINK_CLASS } from '../../../ui/card.tsx';
import { CountedChecks, type ShownCheck } from '../../../ui/counted-checks.tsx';
import { readinessChecks } from '../readiness-checks.ts';
import { saidText } from '../said.tsx';
import { goodCheckText } from '../words.ts';
import { knownSecondaries, shownSecondary } from './node-words.ts';

function shownChecks(status: ClusterStatus): { title: string; checks: ShownCheck[] } {
  const node = shownSecondary(status);
  const isOneOfSeveral = node !== null && knownSecondaries(status).length > 1;
  const doubts = (status.readiness ?? []).filter(({ node_id: id, state }) => id === node?.id && state !== 'ready');
  return {
    title: isOneOfSeveral ? t`Ready to take over: ${{ name: node.display_name }}` : t`Ready to take over`,
    checks: [
      ...checksFor(node?.id ?? null, status).map((check) => ({
        key: `${check.name} ${String(check.node_id)}`,
        ok: check.ok,
        text: check.ok === true ? goodCheckText(check.name) : saidText(check),
      })),
      ...doubts.flatMap(readinessChecks),
    ],
  };
}

/**
 * Shows the checks before a failover (docs/failover.md#at-3-am), one short line each. If there are several secondaries, the
 * title says which one is checked.
 */
export function Readiness() {
  const { title, checks } = useStatus(shownChecks);
  return (
    <CountedChecks
      title={title}
      label={t`Checks before a failover`}
      checks={checks}
      aside={
        <Link to={`${CLUSTER_TAB}/protection`} className={CARD_LINK_CLASS}>
          {t`All checks`}
        </Link>
      }
    />
  );
}
