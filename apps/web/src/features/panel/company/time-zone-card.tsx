import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { changeRadiusSettingsBodySchema } from '@proxpanel/contracts/radius/settings';
import { useId, useState } from 'react';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { useWrites } from '../../../api/writes.ts';
import { setBusinessZone } from '../../../stores/time-zone.ts';
import { Card } from '../../../ui/card.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';

/** The API keeps the zone among the settings of RADIUS. */
type ZoneRow = ReplyOf<'readRadiusSettings'>;

const zoneSchema = z.object({ time_zone: changeRadiusSettingsBodySchema.shape.time_zone.unwrap() });

/** Shows the business time zone, and lets an admin change it. */
export function TimeZoneCard({ row }: { row: ZoneRow }) {
  const [isOpen, setIsOpen] = useState(false);
  const { reasons } = useWrites();
  return (
    <Card title={t`Time zone`}>
      <p>
        <bdi>{row.settings.time_zone}</bdi>
      </p>
      <p className="mb-4 text-sm text-muted">
        {t`Expiries, invoices, the audit log, bandwidth rules and quota days follow it.`}
      </p>
      <WriteButton reasons={reasons} onClick={() => setIsOpen(true)}>
        {t`Change time zone`}
      </WriteButton>
      {isOpen ? <TimeZoneDialog row={row} onClose={() => setIsOpen(false)} /> : null}
    </Card>
  );
}

function TimeZoneDialog({ row, onClose }: { row: ZoneRow; onClose: () => void }) {
  const listId = useId();
  const { form, dialog } = useRowForm({
    row,
    schema: zoneSchema,
    valuesOf: (seen) => ({ time_zone: seen?.settings.time_zone ?? '' }),
    said: (values) => [[t`Time zone`, values.time_zone]],
    add: (body) => call('changeRadiusSettings', { body: { ...body, row_version: row.row_version } }),
    change: (seen, body) => call('changeRadiusSettings', { body: { ...body, row_version: seen.row_version } }),
    readNewer: () => call('readRadiusSettings'),
    onSaved: ({ settings }) => {
      setBusinessZone(settings.time_zone);
      toast.success(t`The time zone is ${{ zone: settings.time_zone }}.`);
      onClose();
    },
  });
  return (
    <FormDialog
      title={t`Change the time zone`}
      description={t`It applies on every server. Stored expiries stay the same moments, so their day or hour may read differently.`}
      action={t`Save`}
      {...dialog}
      onClose={onClose}
    >
      <TextField
        label={t`Time zone`}
        hint={t`A region and a city, or UTC.`}
        placeholder="Asia/Baghdad"
        dir="ltr"
        list={listId}
        error={form.formState.errors.time_zone?.message}
        {...form.register('time_zone')}
      />
      <datalist id={listId}>
        {Intl.supportedValuesOf('timeZone').map((zone) => (
          <option key={zone}>{zone}</option>
        ))}
      </datalist>
    </FormDialog>
  );
}
