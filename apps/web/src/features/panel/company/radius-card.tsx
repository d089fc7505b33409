import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { changeRadiusSettingsBodySchema } from '@proxpanel/contracts/radius/settings';
import { useState } from 'react';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { useWrites } from '../../../api/writes.ts';
import { Card, Fact } from '../../../ui/card.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { typedAmount } from '../../../api/typed-fields.ts';
import { WriteButton } from '../../../ui/write-button.tsx';

const wire = changeRadiusSettingsBodySchema.shape;
const radiusSchema = z.object({
  interim_interval_seconds: typedAmount(0, () => t`The interval is 60 to 86400 seconds.`).pipe(
    wire.interim_interval_seconds.unwrap(),
  ),
  router_logins: z.string().transform((typed, context) => {
    const names = typed.split(/[\s,;،]+/).filter((name) => name !== '');
    // A pipe would report a bad name under its index, where the form has no field.
    const issue = wire.router_logins.safeParse(names).error?.issues[0];
    if (issue !== undefined) context.addIssue(issue.message);
    return names;
  }),
});
type RadiusValues = z.input<typeof radiusSchema>;

function valuesOf(row: ReplyOf<'readRadiusSettings'> | null): RadiusValues {
  return {
    interim_interval_seconds: String(row?.settings.interim_interval_seconds ?? ''),
    router_logins: row?.settings.router_logins.join(', ') ?? '',
  };
}

function said(values: RadiusValues): [string, string][] {
  return [
    [t`Interim interval (seconds)`, values.interim_interval_seconds],
    [t`Router logins`, values.router_logins],
  ];
}

/** Shows the settings that RADIUS uses on every server, and lets an admin change them. */
export function RadiusCard({ row }: { row: ReplyOf<'readRadiusSettings'> }) {
  const [isOpen, setIsOpen] = useState(false);
  const { reasons } = useWrites();
  return (
    <Card title={t`RADIUS`}>
      <dl className="mb-4 grid gap-x-6 gap-y-3 sm:grid-cols-3">
        {said(valuesOf(row)).map(([label, value]) => (
          <Fact key={label} label={label}>
            {value === '' ? t`none` : <bdi>{value}</bdi>}
          </Fact>
        ))}
      </dl>
      <WriteButton
        reasons={reasons}
        onClick={() => {
          setIsOpen(true);
        }}
      >
        {t`Edit`}
      </WriteButton>
      {isOpen ? (
        <RadiusDialog
          row={row}
          onClose={() => {
            setIsOpen(false);
          }}
        />
      ) : null}
    </Card>
  );
}

function RadiusDialog({ row, onClose }: { row: ReplyOf<'readRadiusSettings'>; onClose: () => void }) {
  const { form, dialog } = useRowForm({
    row,
    schema: radiusSchema,
    valuesOf,
    said,
    add: (body) => call('changeRadiusSettings', { body: { ...body, row_version: row.row_version } }),
    change: (seen, body) => call('changeRadiusSettings', { body: { ...body, row_version: seen.row_version } }),
    readNewer: () => call('readRadiusSettings'),
    onSaved: () => {
      toast.success(t`The RADIUS settings are saved.`);
      onClose();
    },
  });
  const { errors } = form.formState;
  return (
    <FormDialog
      title={t`Edit RADIUS settings`}
      description={t`They apply on every server, from each subscriber's next connection.`}
      action={t`Save`}
      {...dialog}
      onClose={onClose}
    >
      <TextField
        label={t`Interim interval (seconds)`}
        hint={t`How often routers report each session's traffic.`}
        inputMode="numeric"
        error={errors.interim_interval_seconds?.message}
        {...form.register('interim_interval_seconds')}
      />
      <TextField
        label={t`Router logins`}
        hint={t`Subscribers who may log in to the routers themselves, separated by commas.`}
        dir="ltr"
        error={errors.router_logins?.message}
        {...form.register('router_logins')}
      />
    </FormDialog>
  );
}
