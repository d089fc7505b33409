import { t } from '@lingui/core/macro';
import { createInvoiceBodySchema } from '@proxpanel/contracts/panel/records';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useEffect, useRef, useState } from 'react';
import type { UseFormReturn } from 'react-hook-form';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { leftToRight } from '../../../stores/language.ts';
import { MONEY_DECIMALS, scaledText } from '../../../ui/amounts.ts';
import { SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { optionalTime, typedAmount } from '../../../api/typed-fields.ts';
import { useDebouncedText } from '../../../ui/use-debounced-text.ts';

const invoiceSchema = z.object({
  subscriber_id: z
    .string()
    .min(1, { error: () => t`Choose a subscriber.` })
    .transform(Number),
  amount_minor: typedAmount(MONEY_DECIMALS, () => t`Type an amount such as 12.50.`).pipe(
    createInvoiceBodySchema.shape.amount_minor,
  ),
  due_at: optionalTime,
});
type InvoiceValues = z.input<typeof invoiceSchema>;

const SHOWN_MATCHES = 20;

/** Creates an invoice. `subscriber` is preselected. */
export function InvoiceDialog({ subscriber, onClose }: { subscriber: Subscriber | null; onClose: () => void }) {
  const currency = useCurrency();
  const [search, setSearch] = useState('');
  const [chosen, setChosen] = useState(subscriber);
  const [typed, setTyped] = useDebouncedText(search, setSearch);
  const query = { search: search.trim(), with_note: 'true', sort: 'username', limit: SHOWN_MATCHES } as const;
  const matches = useApiQuery('listSubscribers', { query, enabled: query.search !== '' });
  const found = query.search === '' ? [] : (matches.data?.subscribers ?? []);
  // The chosen subscriber stays in the list, whatever the search finds.
  const choices = chosen === null || found.some(({ id }) => id === chosen.id) ? found : [chosen, ...found];
  const rowForm = useNewRowForm({
    schema: invoiceSchema,
    empty: { subscriber_id: subscriber === null ? '' : String(subscriber.id), amount_minor: '', due_at: '' },
    add: (body) => call('createInvoice', { body }),
    onSaved: (saved) => {
      toast.success(
        t`Made the invoice ${{ number: leftToRight(saved.number) }} for ${{ name: saved.subscriber_name }}.`,
      );
      onClose();
    },
  });
  useSuggestedPrice(rowForm.form, chosen);
  const { register, formState } = rowForm.form;
  const { errors } = formState;
  return (
    <FormDialog
      title={t`Make an invoice`}
      description={t`It keeps the subscriber’s name, also when the subscriber is removed later.`}
      action={t`Make invoice`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <TextField
        label={t`Find a subscriber`}
        type="search"
        placeholder={t`User name or note`}
        maxLength={64}
        value={typed}
        onChange={(event) => {
          setTyped(event.currentTarget.value);
        }}
      />
      <SelectField
        label={t`Subscriber`}
        hint={
          query.search === '' && chosen !== null
            ? undefined
            : foundText(query.search, found.length, matches.data?.next != null, matches.isFetching)
        }
        error={errors.subscriber_id?.message}
        {...register('subscriber_id', {
          onChange: () => {
            setChosen(choices.find(({ id }) => String(id) === rowForm.form.getValues('subscriber_id')) ?? null);
          },
        })}
      >
        <option value="">–</option>
        {choices.map(({ id, username }) => (
          <option key={id} value={id} dir="auto">
            {username}
          </option>
        ))}
      </SelectField>
      <TextField
        label={currency === '' ? t`Amount` : t`Amount (${currency})`}
        inputMode="decimal"
        error={errors.amount_minor?.message}
        {...register('amount_minor')}
      />
      <TextField
        label={t`Due`}
        type="datetime-local"
        hint={t`May be empty.`}
        error={errors.due_at?.message}
        {...register('due_at')}
      />
    </FormDialog>
  );
}

/** Fills in the price of the subscriber's service, unless the person has typed an amount. */
function useSuggestedPrice(
  { getValues, setValue, clearErrors }: UseFormReturn<InvoiceValues, unknown, z.output<typeof invoiceSchema>>,
  subscriber: Subscriber | null,
): void {
  const service = useApiQuery('listServices').data?.services.find(({ id }) => id === subscriber?.service_id);
  const price = service === undefined ? '' : scaledText(service.price_minor, MONEY_DECIMALS, MONEY_DECIMALS);
  const suggested = useRef('');
  useEffect(() => {
    if (!['', suggested.current].includes(getValues('amount_minor'))) return;
    suggested.current = price;
    setValue('amount_minor', price);
    clearErrors('amount_minor');
  }, [price, getValues, setValue, clearErrors]);
}

function foundText(search: string, count: number, hasMore: boolean, isFetching: boolean): string {
  if (search === '') return t`Find a subscriber first.`;
  if (isFetching) return t`Searching…`;
  if (count === 0) return t`Nobody matches.`;
  return hasMore ? t`The first ${count} that match; type more to narrow it down.` : t`${count} found`;
}
