import { t } from '@lingui/core/macro';
import { createTransactionBodySchema } from '@proxpanel/contracts/panel/records';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useFormCurrency } from '../../../api/panel-settings.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { MONEY_DECIMALS } from '../../../ui/amounts.ts';
import { Choice, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { moneyText } from '../../../ui/format.ts';
import { typedAmount } from '../../../api/typed-fields.ts';
import { balanceTexts } from './balance-texts.ts';

const paymentSchema = z.object({
  kind: z.enum(['payment', 'charge']),
  amount_minor: typedAmount(MONEY_DECIMALS, () => t`Type an amount such as 12.50.`)
    .pipe(createTransactionBodySchema.shape.amount_minor)
    .refine((amount) => amount > 0, {
      error: () => t`Type the amount without a sign; the kind says which way it goes.`,
    }),
  note: createTransactionBodySchema.shape.note.unwrap(),
});
type PaymentValues = z.input<typeof paymentSchema>;

const empty: PaymentValues = { kind: 'payment', amount_minor: '', note: '' };

interface PaymentDialogProps {
  reseller: Reseller;
  onClose: () => void;
}

/** Records money that a reseller has paid or owes. */
export function PaymentDialog({ reseller, onClose }: PaymentDialogProps) {
  const { currency, send } = useFormCurrency();
  const rowForm = useNewRowForm({
    schema: paymentSchema,
    empty,
    add: ({ kind, amount_minor, note }) =>
      send((query) =>
        call('createTransaction', {
          query,
          body: {
            reseller_id: reseller.id,
            amount_minor: kind === 'payment' ? amount_minor : -amount_minor,
            note,
          },
        }),
      ),
    onSaved: (saved) => {
      toast.success(
        t`Recorded ${{ amount: moneyText(saved.amount_minor, saved.currency ?? currency) }} for ${{ name: reseller.username }}.`,
      );
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  return (
    <FormDialog
      title={t`Record a payment of ${{ name: reseller.username }}`}
      description={t`The balance is ${{ amount: balanceTexts(reseller).join(' · ') }} now.`}
      action={t`Record`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <fieldset className="grid gap-2 sm:grid-cols-2">
        <legend className="mb-2 text-sm font-medium">{t`Kind`}</legend>
        <Choice
          label={t`Payment`}
          explanation={t`The reseller paid in: the balance rises.`}
          value="payment"
          {...register('kind')}
        />
        <Choice
          label={t`Charge`}
          explanation={t`The reseller owes it: the balance falls.`}
          value="charge"
          {...register('kind')}
        />
      </fieldset>
      <TextField
        label={currency === '' ? t`Amount` : t`Amount (${currency})`}
        inputMode="decimal"
        error={formState.errors.amount_minor?.message}
        {...register('amount_minor')}
      />
      <TextField label={t`Note`} error={formState.errors.note?.message} {...register('note')} />
    </FormDialog>
  );
}
