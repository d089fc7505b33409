import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { ActRow, ActRows } from '../../../ui/act-row.tsx';
import { Card } from '../../../ui/card.tsx';

/** Says what happens to a long report on a secondary, and what it costs (docs/safety.md#reports). */
export function ReportsCard({ status }: { status: ClusterStatus }) {
  if (status.cluster === null) return null;
  return (
    <Card title={t`Long reports on a secondary`} anchor="reports">
      <ActRows>
        <ActRow
          title={t`Maximum run time`}
          help={t`Main keeps the old rows that the report still needs, so its tables grow meanwhile. After two hours, the panel ends the report.`}
        >
          {t`2 hours`}
        </ActRow>
        <ActRow
          title={t`Maximum replay delay`}
          help={t`A report that blocks a change such as TRUNCATE is ended after 30 s. A promotion ends all reports at once.`}
        >
          {t`30 s`}
        </ActRow>
      </ActRows>
    </Card>
  );
}
