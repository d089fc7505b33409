import { t } from '@lingui/core/macro';
import { COUNTER_ENTITIES } from '@proxpanel/contracts/accounts/rights';
import { auditFiltersSchema, type AuditFilters } from '@proxpanel/contracts/panel/audit-search';
import { pageQuerySchema } from '@proxpanel/contracts/panel/records';
import { useRight } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { ChoiceFilter, choicesOf, DayFilters, TextFilter, typedSearchSchema } from '../filters.tsx';
import { useListAddress, type ListAddress } from '../../../ui/use-list-address.ts';
import { actorText } from '../actor-text.ts';
import { thingWords } from './deed-text.ts';

type View = AuditFilters & { limit: number };

const SHAPE = { ...auditFiltersSchema.shape, name: typedSearchSchema, limit: pageQuerySchema.shape.limit };

export const useAuditAddress = (): ListAddress<View> => useListAddress<View>(SHAPE, { limit: 50 });

/** Filters for the audit log. Choosing another kind or name ends a link's filter for one record. */
export function AuditFilterFields({ view, change }: ListAddress<View>) {
  const seesAll = useRight('seeWholeAuditLog');
  const actors = useApiQuery('listAuditActors', { enabled: seesAll }).data?.actors ?? [];
  return (
    <div
      role="search"
      className={`grid grid-cols-2 gap-3 ${seesAll ? 'max-lg:*:first:col-span-2 lg:grid-cols-[3fr_2fr_2fr_2fr_2fr]' : 'lg:grid-cols-[3fr_2fr_2fr_2fr]'}`}
    >
      <TextFilter
        label={t`Name of the record`}
        placeholder={t`User name, service or invoice`}
        value={view.name}
        onChange={(name) => {
          change({ name, entity_id: undefined });
        }}
      />
      <ChoiceFilter
        label={t`Kind of record`}
        everything={t`Every kind`}
        id={view.entity}
        choices={choicesOf(thingWords()).filter(({ id }) => seesAll || COUNTER_ENTITIES.includes(id))}
        onChange={(entity) => {
          change({ entity, entity_id: undefined });
        }}
      />
      {seesAll ? (
        <ChoiceFilter
          label={t`Who`}
          everything={t`Everybody`}
          id={view.actor}
          choices={actors.map((actor) => ({ id: actor, name: actorText(actor) }))}
          onChange={(actor) => {
            change({ actor });
          }}
        />
      ) : null}
      <DayFilters days={view} onChange={change} />
    </div>
  );
}
