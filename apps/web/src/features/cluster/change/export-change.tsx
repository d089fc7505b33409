import { t } from '@lingui/core/macro';
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { buttonClass } from '../../../ui/button.tsx';

/** Saves the record of a change as a JSON file, for a report to somebody else. */
export function ExportChange({ operation }: { operation: ShownOperation }) {
  const text = JSON.stringify(operation, null, 2);
  return (
    <a
      className={buttonClass('plain')}
      download={`change-of-main-${operation.started_at.slice(0, 10)}.json`}
      href={`data:application/json;charset=utf-8,${encodeURIComponent(text)}`}
    >
      {t`Export`}
    </a>
  );
}
