import { t } from '@lingui/core/macro';
import { subscriberStateSchema } from '@proxpanel/contracts/panel/subscribers';
import { canSeeAll, useMe } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { SelectField, TextField } from '../../../ui/field.tsx';
import { useDebouncedText } from '../../../ui/use-debounced-text.ts';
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
  const [search, setSearch, searchNow] = useDebouncedText(view.search, (text) => {
    onChange({ search: text });
  });
  return (
    <div role="search" className={`grid grid-cols-2 gap-3 ${seesAll ? 'lg:grid-cols-4' : 'lg:grid-cols-3'}`}>
      <TextField
        label={t`Search`}
        type="search"
        placeholder={t`User name or fixed IP`}
        maxLength={64}
        value={search}
        onChange={(event) => {
          setSearch(event.currentTarget.value);
        }}
        onBlur={searchNow}
      />
      <SelectField
        label={t`State`}
        value={view.state ?? ''}
        onChange={(event) => {
          const parsed = subscriberStateSchema.safeParse(event.currentTarget.value);
          onChange({ state: parsed.success ? parsed.data : undefined });
        }}
      >
        <option value="">{t`Every state`}</option>
        {subscriberStateSchema.options.map((state) => (
          <option key={state} value={state}>
            {stateWords()[state]}
          </option>
        ))}
      </SelectField>
      <IdFilter
        label={t`Service`}
        everything={t`Every service`}
        id={view.service_id}
        choices={services}
        onChange={(id) => {
          onChange({ service_id: id });
        }}
      />
      {seesAll ? (
        <IdFilter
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

interface IdFilterProps {
  label: string;
  everything: string;
  id: number | undefined;
  choices: readonly { id: number; name: string }[];
  onChange: (id: number | undefined) => void;
}

function IdFilter({ label, everything, id, choices, onChange }: IdFilterProps) {
  const isKnown = id === undefined || choices.some((choice) => choice.id === id);
  return (
    <SelectField
      label={label}
      value={id ?? ''}
      onChange={(event) => {
        const { value } = event.currentTarget;
        onChange(value === '' ? undefined : Number(value));
      }}
    >
      <option value="">{everything}</option>
      {isKnown ? null : <option value={id}>{t`Number ${id}`}</option>}
      {choices.map((choice) => (
        <option key={choice.id} value={choice.id} dir="auto">
          {choice.name}
        </option>
      ))}
    </SelectField>
  );
}
