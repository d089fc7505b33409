import { t } from '@lingui/core/macro';
import { canSeeAll, useMe } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { ChoiceFilter, choicesOf, TextFilter } from '../filters.tsx';
import type { ListChange, ListView } from './list-address.ts';

const stateWords = (): Record<NonNullable<ListView['state']>, string> => ({
  active: t`Active`,
  inactive: t`Inactive`,
  expired: t`Expired`,
  expiring: t`Expiring in 7 days`,
  online: t`Online`,
});

interface SubscriberFiltersProps {
  view: ListView;
  onChange: (change: ListChange) => void;
}

/** Filters for the list of subscribers. */
export function SubscriberFilters({ view, onChange }: SubscriberFiltersProps) {
  const seesAll = canSeeAll(useMe().data);
  const services = useApiQuery('listServices').data?.services ?? [];
  const resellers = useApiQuery('listResellers', { enabled: seesAll }).data?.resellers ?? [];
  return (
    <div role="search" className={`grid grid-cols-2 gap-3 ${seesAll ? 'lg:grid-cols-4' : 'lg:grid-cols-3'}`}>
      <TextFilter
        label={t`Search`}
        placeholder={t`User name, note or fixed IP`}
        value={view.search}
        onChange={(search) => {
          onChange({ search });
        }}
      />
      <ChoiceFilter
        label={t`State`}
        everything={t`Every state`}
        id={view.state}
        choices={choicesOf(stateWords())}
        onChange={(state) => {
          onChange({ state });
        }}
      />
      <ChoiceFilter
        label={t`Service`}
        everything={t`Every service`}
        id={view.service_id}
        choices={services}
        onChange={(id) => {
          onChange({ service_id: id });
        }}
      />
      {seesAll ? (
        <ChoiceFilter
          label={t`Reseller`}
          everything={t`Every reseller`}
          id={view.reseller_id}
          choices={resellers.map(({ id, username }) => ({ id, name: username }))}
          onChange={(id) => {
            onChange({ reseller_id: id });
          }}
        />
      ) : null}
    </div>
  );
}
