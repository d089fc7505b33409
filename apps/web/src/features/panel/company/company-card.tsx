import { t } from '@lingui/core/macro';
import { changePanelSettingsBodySchema } from '@proxpanel/contracts/panel/records';
import { useState } from 'react';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { type SettingsRow } from '../../../api/panel-settings.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { useWrites } from '../../../api/writes.ts';
import { Card, Fact } from '../../../ui/card.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { WriteButton } from '../../../ui/write-button.tsx';

const wire = changePanelSettingsBodySchema.shape;
const companySchema = z.object({
  company_name: wire.company_name.unwrap(),
  currency: z.string().trim().toUpperCase().pipe(wire.currency.unwrap()),
  support_contact: wire.support_contact.unwrap(),
});
type CompanyValues = z.input<typeof companySchema>;

function valuesOf(row: SettingsRow | null): CompanyValues {
  return {
    company_name: row?.settings.company_name ?? '',
    currency: row?.settings.currency ?? '',
    support_contact: row?.settings.support_contact ?? '',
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
          {support_contact === '' ? t`none` : <bdi>{typedText(support_contact)}</bdi>}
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

function CompanyDialog({ row, onClose }: { row: SettingsRow; onClose: () => void }) {
  const rowForm = useRowForm({
    row,
    schema: companySchema,
    valuesOf,
    said,
    // `add` is never used, because the row of settings always exists.
    add: (body) => call('changePanelSettings', { body: { ...body, row_version: row.row_version } }),
    change: (seen, body) => call('changePanelSettings', { body: { ...body, row_version: seen.row_version } }),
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
        hint={t`Three letters (ISO 4217), such as EUR. Amounts keep their figures when it changes.`}
        error={errors.currency?.message}
        {...register('currency')}
      />
      <TextField label={t`Support contact`} error={errors.support_contact?.message} {...register('support_contact')} />
    </FormDialog>
  );
}
