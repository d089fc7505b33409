import { t } from '@lingui/core/macro';
import { changePanelSettingsBodySchema } from '@proxpanel/contracts/panel/records';
import { useState } from 'react';
import { useWatch, type UseFormReturn } from 'react-hook-form';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { type SettingsRow } from '../../../api/panel-settings.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { useWrites } from '../../../api/writes.ts';
import { Card, Fact } from '../../../ui/card.tsx';
import { Choice, TextAreaField, textAreaText, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { moneyText } from '../../../ui/format.ts';
import { typedText } from '../../../ui/typed-text.ts';
import { WriteButton } from '../../../ui/write-button.tsx';

const EXAMPLE_MINOR = 4_000;

const wire = changePanelSettingsBodySchema.shape;
const companySchema = z.object({
  company_name: wire.company_name.unwrap(),
  currency: z.string().trim().toUpperCase().pipe(wire.currency.unwrap()),
  support_contact: wire.support_contact.unwrap(),
  former_amounts: z.enum(['keep', 'relabel']),
});
type CompanyValues = z.input<typeof companySchema>;

function valuesOf(row: SettingsRow | null): CompanyValues {
  return {
    company_name: row?.settings.company_name ?? '',
    currency: row?.settings.currency ?? '',
    support_contact: textAreaText(row?.settings.support_contact ?? ''),
    former_amounts: 'keep',
  };
}

function said(values: CompanyValues): [string, string][] {
  return [
    [t`Company`, values.company_name],
    [t`Currency`, values.currency],
    [t`Support contact`, typedText(values.support_contact)],
  ];
}

/** Shows the company that runs this panel, and lets an admin change its details. */
export function CompanyCard({ row }: { row: SettingsRow }) {
  const [isOpen, setIsOpen] = useState(false);
  const { reasons } = useWrites();
  const { company_name, currency, support_contact } = row.settings;
  return (
    <Card title={t`Company`}>
      <dl className="mb-4 grid gap-x-6 gap-y-3 sm:grid-cols-3">
        <Fact label={t`Company`}>
          <bdi>{typedText(company_name)}</bdi>
        </Fact>
        <Fact label={t`Currency`}>{currency}</Fact>
        <Fact label={t`Support contact`}>
          {support_contact === '' ? t`none` : <bdi className="whitespace-pre-line">{typedText(support_contact)}</bdi>}
        </Fact>
      </dl>
      <WriteButton
        reasons={reasons}
        onClick={() => {
          setIsOpen(true);
        }}
      >
        {t`Change`}
      </WriteButton>
      {isOpen ? (
        <CompanyDialog
          row={row}
          onClose={() => {
            setIsOpen(false);
          }}
        />
      ) : null}
    </Card>
  );
}

type CompanyOutput = z.output<typeof companySchema>;

/** A new currency always comes with `relabel`. So a main with 2.2.0, which would relabel all amounts, refuses it. */
function save(seen: SettingsRow, { former_amounts: choice, ...values }: Partial<CompanyOutput>): Promise<SettingsRow> {
  const isNewCurrency = values.currency !== undefined && values.currency !== seen.settings.currency;
  const relabel = isNewCurrency ? { relabel: choice === 'relabel' } : {};
  return call('changePanelSettings', { body: { ...values, ...relabel, row_version: seen.row_version } });
}

function CompanyDialog({ row, onClose }: { row: SettingsRow; onClose: () => void }) {
  const rowForm = useRowForm({
    row,
    schema: companySchema,
    valuesOf,
    said,
    // `add` is never used, because the row of settings always exists.
    add: (body) => save(row, body),
    change: save,
    readNewer: () => call('readPanelSettings'),
    onSaved: () => {
      toast.success(t`The company is saved.`);
      onClose();
    },
  });
  const { register, formState } = rowForm.form;
  const { errors } = formState;
  return (
    <FormDialog
      title={t`Change the company`}
      description={t`The name stands on every page and on the sign-in page.`}
      action={t`Save`}
      {...rowForm.dialog}
      onClose={onClose}
    >
      <TextField label={t`Company`} error={errors.company_name?.message} {...register('company_name')} />
      <TextField
        label={t`Currency`}
        hint={t`Three letters (ISO 4217), such as EUR.`}
        error={errors.currency?.message}
        {...register('currency')}
      />
      <FormerAmounts form={rowForm.form} former={(rowForm.row ?? row).settings.currency} />
      <TextAreaField
        label={t`Support contact`}
        error={errors.support_contact?.message}
        {...register('support_contact')}
      />
    </FormDialog>
  );
}

interface FormerAmountsProps {
  form: UseFormReturn<CompanyValues, unknown, CompanyOutput>;
  former: string;
}

/** Once another currency is typed, asks what becomes of the amounts in the former one. */
function FormerAmounts({ form: { control, register }, former }: FormerAmountsProps) {
  const next = companySchema.shape.currency.safeParse(useWatch({ control, name: 'currency' })).data;
  if (next === undefined || next === former) return null;
  const [before, after] = [moneyText(EXAMPLE_MINOR, former), moneyText(EXAMPLE_MINOR, next)];
  return (
    <fieldset className="flex flex-col gap-2">
      <legend className="mb-2 text-sm font-medium">{t`Existing invoices and payments`}</legend>
      <Choice
        label={t`Keep them in ${former}`}
        explanation={t`Only new ones are in ${next}. Totals and balances show each currency separately.`}
        value="keep"
        {...register('former_amounts')}
      />
      <Choice
        label={t`Relabel them as ${next}`}
        explanation={t`Only if ${former} was a wrong label. ${before} becomes ${after}, also on paid invoices.`}
        value="relabel"
        {...register('former_amounts')}
      />
      <p className="text-sm">
        {t`The prices of services are not converted: ${before} becomes ${after}. Check them before the next invoice.`}
      </p>
    </fieldset>
  );
}
