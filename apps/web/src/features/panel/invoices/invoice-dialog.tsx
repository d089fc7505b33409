import { t } from '@lingui/core/macro';
import { createInvoiceBodySchema } from '@proxpanel/contracts/panel/records';
import type { Subscriber, SubscriberListReply } from '@proxpanel/contracts/panel/subscribers';
import type { UseQueryResult } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { useController, type UseFormReturn } from 'react-hook-form';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useFormCurrency } from '../../../api/panel-settings.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { leftToRight } from '../../../stores/language.ts';
import { MONEY_DECIMALS, scaledText } from '../../../ui/amounts.ts';
import { DayTimeField } from '../../../ui/day-fields.tsx';
import { SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { optionalTime, typedAmount } from '../../../api/typed-fields.ts';
import { typedText } from '../../../ui/typed-text.ts';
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
const SHOWN_NOTE_LENGTH = 40;

/** Creates an invoice. `subscriber` is preselected. */
export function InvoiceDialog({ subscriber, onClose }: { subscriber: Subscriber | null; onClose: () => void }) {
  const { currency, send } = useFormCurrency();
  const [search, setSearch] = useState('');
  const [chosen, setChosen] = useState(subscriber);
  const [typed, setTyped] = useDebouncedText(search, setSearch);
  const query = { search: search.trim(), with_note: 'true', sort: 'username', limit: SHOWN_MATCHES } as const;
  const matches = useApiQuery('listSubscribers', { query, enabled: query.search !== '' });
  // The matches of the previous search must not be offered for this one.
  const isSearching = typed.trim() !== query.search || matches.isPlaceholderData || matches.isLoading;
  const found = isSearching || query.search === '' ? [] : (matches.data?.subscribers ?? []);
  // A preselected subscriber is in no search's matches.
  const choices = chosen === null || found.some(({ id }) => id === chosen.id) ? found : [chosen, ...found];
  const rowForm = useNewRowForm({
    schema: invoiceSchema,
    empty: { subscriber_id: subscriber === null ? '' : String(subscriber.id), amount_minor: '', due_at: '' },
    add: (body) => send((expected) => call('createInvoice', { body, query: expected })),
    onSaved: (saved) => {
      toast.success(
        t`Made the invoice ${{ number: leftToRight(saved.number) }} for ${{ name: saved.subscriber_name }}.`,
      );
      onClose();
    },
  });
  useSuggestedPrice(rowForm.form, chosen);
  const { register, control, formState, setValue } = rowForm.form;
  const { field: due } = useController({ control, name: 'due_at' });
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
          setChosen(null);
          setValue('subscriber_id', '');
        }}
      />
      <SelectField
        label={t`Subscriber`}
        hint={chosen === null ? searchText(typed, isSearching, matches) : <bdi>{typedText(chosen.note)}</bdi>}
        error={errors.subscriber_id?.message}
        {...register('subscriber_id', {
          onChange: () => {
            setChosen(choices.find(({ id }) => String(id) === rowForm.form.getValues('subscriber_id')) ?? null);
          },
        })}
      >
        <option value="">–</option>
        {choices.map((choice) => (
          <option key={choice.id} value={choice.id} dir="auto">
            {choiceText(choice)}
          </option>
        ))}
      </SelectField>
      <TextField
        label={currency === '' ? t`Amount` : t`Amount (${currency})`}
        inputMode="decimal"
        error={errors.amount_minor?.message}
        {...register('amount_minor')}
      />
      <DayTimeField label={t`Due`} hint={t`May be empty.`} error={errors.due_at?.message} {...due} />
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

/** The note tells people apart. A list has one line for each choice, so a long note is cut. */
function choiceText({ username, note }: Subscriber): string {
  const letters = Array.from(note.replaceAll(/\s+/g, ' '));
  const start = letters.slice(0, SHOWN_NOTE_LENGTH).join('') + (letters.length > SHOWN_NOTE_LENGTH ? '…' : '');
  return note === '' ? username : `${username} · ${typedText(start)}`;
}

function searchText(
  typed: string,
  isSearching: boolean,
  { data, isError }: UseQueryResult<SubscriberListReply>,
): string {
  if (typed.trim() === '') return t`Find a subscriber first.`;
  if (isSearching) return t`Searching…`;
  if (isError || data === undefined) return t`The search failed. Try again.`;
  const count = data.subscribers.length;
  if (count === 0) return t`Nobody matches.`;
  return data.next === null ? t`${count} found` : t`The first ${count} that match; type more to narrow it down.`;
}
