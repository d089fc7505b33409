import { plural, t } from '@lingui/core/macro';
import {
  byKind,
  keepDaysSchema,
  RETENTION_KINDS,
  type RetentionKind,
  type RetentionSettings,
} from '@proxpanel/contracts/panel/retention';
import { useState } from 'react';
import { toast } from 'sonner';
import { z } from 'zod';
import { call } from '../../../api/client.ts';
import { shownFault } from '../../../api/faults.ts';
import { planRetention, type RetentionPlan } from '../../../api/retention.ts';
import { useRowForm } from '../../../api/row-form.ts';
import { optionalAmount } from '../../../api/typed-fields.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { countText } from '../../../ui/format.ts';
import { Table, type Column } from '../../../ui/table.tsx';
import { kindText, periodText } from './retention-words.ts';

const schema = z.object(
  byKind(() => optionalAmount(0, () => t`Keep rows for 90 to 36500 days.`).pipe(keepDaysSchema.nullable())),
);

/** Asks for the periods, and then for the confirmation of what they delete. */
export function RetentionDialog({ row, onClose }: { row: RetentionSettings; onClose: () => void }) {
  const [plan, setPlan] = useState<RetentionPlan | null>(null);
  const { form, dialog } = useRowForm({
    row,
    schema,
    valuesOf: (stored) => byKind((kind) => String(stored?.keep_days[kind] ?? '')),
    said: (values) => RETENTION_KINDS.map((kind) => [kindText(kind), values[kind]] as const),
    add: planRetention,
    change: (_, changes) => planRetention(changes),
    readNewer: () => call('readRetention'),
    onSaved: setPlan,
  });
  const { errors } = form.formState;
  const back = (): void => {
    setPlan(null);
  };
  // The form stays open below the confirmation, because only it knows where the focus came from.
  return (
    <>
      <FormDialog
        title={t`Change retention`}
        description={t`The number of days to keep, at least 90. An empty field keeps everything.`}
        action={t`Continue`}
        {...dialog}
        onClose={onClose}
      >
        {RETENTION_KINDS.map((kind) => (
          <TextField
            key={kind}
            label={kindText(kind)}
            placeholder={periodText(null)}
            inputMode="numeric"
            error={errors[kind]?.message}
            {...form.register(kind)}
          />
        ))}
      </FormDialog>
      {plan === null ? null : <ConfirmPlan plan={plan} onSaved={onClose} onBack={back} />}
    </>
  );
}

const columnsOf = (plan: RetentionPlan): readonly Column<RetentionKind>[] => [
  { key: 'kind', title: t`Data`, cell: kindText },
  { key: 'period', title: t`Kept`, cell: (kind) => periodText(plan.keep_days[kind]) },
  { key: 'rows', title: t`To delete`, alignEnd: true, cell: (kind) => countText(plan.rows[kind]) },
];

function ConfirmPlan({ plan, onSaved, onBack }: { plan: RetentionPlan; onSaved: () => void; onBack: () => void }) {
  const { keep_days: periods, row_version: rowVersion, total } = plan;
  const { reasons } = useWrites();
  const save = useApiAction('changeRetention', () => {
    toast.success(t`Retention is saved.`);
    onSaved();
  });
  const keepsAll = Object.values(periods).every((days) => days === null);
  return (
    <ConfirmDialog
      title={t`Confirm retention`}
      description={
        keepsAll
          ? t`Nothing is deleted any more.`
          : t`Main deletes older rows on all servers, now and every day. Only a backup can bring them back.`
      }
      action={total === 0 ? t`Save` : plural(total, { one: 'Delete # row', other: 'Delete # rows' })}
      kind={total === 0 ? 'primary' : 'danger'}
      busy={save.isPending}
      reasons={reasons}
      fault={shownFault(save.error)}
      onConfirm={() => {
        save.mutate({ body: { keep_days: periods, row_version: rowVersion, confirmed_rows: total } });
      }}
      onClose={onBack}
    >
      <Table label={t`Tables`} columns={columnsOf(plan)} rows={RETENTION_KINDS} rowKey={(kind) => kind} />
      {plan.is_estimate ? <p className="text-sm text-muted">{t`Large tables are estimated from a sample.`}</p> : null}
    </ConfirmDialog>
  );
}
