import { t } from '@lingui/core/macro';
import { ActRow } from '../../../ui/act-row.tsx';

/** Says what happens to a long report on a secondary, and what it costs (docs/safety.md#reports). */
export function ReportsRow() {
  return (
    <ActRow
      title={t`Long reports on a secondary`}
      anchor="reports"
      help={
        <>
          <p>{t`Main keeps the old rows that the report still needs, so its tables grow meanwhile. After two hours, the panel ends the report.`}</p>
          <p>{t`A report that blocks a change such as TRUNCATE is ended after 30 s. A promotion ends all reports at once.`}</p>
        </>
      }
    >
      {t`Up to 2 hours`}
    </ActRow>
  );
}
