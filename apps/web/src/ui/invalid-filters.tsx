import { t } from '@lingui/core/macro';
import { Banner } from './banner.tsx';
import { Button } from './button.tsx';

interface InvalidFiltersProps {
  /** Each as the address has it: `status=payed`. */
  invalid: readonly string[];
  onRemove: () => void;
}

/** Stands in place of a list whose address has an invalid filter. Without that filter, the list would pass for its matches. */
export function InvalidFilters({ invalid, onRemove }: InvalidFiltersProps) {
  return (
    <Banner tone="warn" role="alert">
      <p>{t`The list is not shown, because these filters in the address are not valid:`}</p>
      <ul className="list-disc ps-5 wrap-anywhere">
        {invalid.map((filter) => (
          <li key={filter}>
            <bdi dir="ltr">{filter}</bdi>
          </li>
        ))}
      </ul>
      <div>
        <Button onClick={onRemove}>{t`Show the list without them`}</Button>
      </div>
    </Banner>
  );
}
