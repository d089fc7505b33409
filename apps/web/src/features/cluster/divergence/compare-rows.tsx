import { t } from '@lingui/core/macro';
import type { Parting } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { shownFault } from '../../../api/faults.ts';
import { useCompareSides } from '../../../api/lost-rows.ts';
import { Button } from '../../../ui/button.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { differenceOf } from './sides.ts';

/** Asks for the lists that no server makes by itself: that of main, or after a split those of both servers. */
export function CompareRows({ status, parting }: { status: ClusterStatus; parting: Parting }) {
  const compare = useCompareSides();
  const isSplit = differenceOf(status) === 'split';
  const isListed = parting.lists.length === 2;
  // After a split no server writes, so a new list would be the same.
  if (isSplit && isListed) return null;
  return (
    <>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <Button
          kind={isSplit ? 'primary' : 'plain'}
          busy={compare.isPending}
          onClick={() => {
            compare.mutate();
          }}
        >
          {isListed ? t`Compare again` : t`Compare`}
        </Button>
        <p className="text-sm text-muted">{t`This only reads. It may take up to two minutes.`}</p>
      </div>
      <FormFault fault={shownFault(compare.error)} />
    </>
  );
}
