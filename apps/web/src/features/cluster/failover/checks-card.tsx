import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { CountedChecks } from '../../../ui/counted-checks.tsx';
import { saidText } from '../said.tsx';
import { readinessChecks } from '../readiness-checks.ts';

/** Shows every check before a failover, with the server's own sentence (docs/failover.md#at-3-am). */
export function ChecksCard({ status: { indicators, readiness = [] } }: { status: ClusterStatus }) {
  return (
    <CountedChecks
      title={t`Checks before a failover`}
      label={t`Indicators`}
      checks={[
        ...indicators.map((check) => ({
          key: `${check.name} ${String(check.node_id)}`,
          ok: check.ok,
          text: saidText(check),
        })),
        ...readiness.flatMap(readinessChecks),
      ]}
    />
  );
}
