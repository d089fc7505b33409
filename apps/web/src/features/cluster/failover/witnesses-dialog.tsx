import { t } from '@lingui/core/macro';
import { splitAddresses, witnessAddressesSchema } from '@proxpanel/contracts/cluster/isolation';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useForm } from 'react-hook-form';
import { toast } from 'sonner';
import { z } from 'zod';
import { shownFault } from '../../../api/faults.ts';
import { inputResolver } from '../../../api/input-faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';

/** One field holds the whole list, so the problem of any address is the field's. */
const formSchema = z.object({
  witness_addresses: z.string().transform((text, context) => {
    const { data, error } = witnessAddressesSchema.safeParse(splitAddresses(text));
    if (error !== undefined) context.addIssue(error.issues[0]?.message ?? error.message);
    return data ?? [];
  }),
});

/** Sets the addresses that replace the gateway and the routers as witnesses. */
export function WitnessesDialog({ status }: { status: ClusterStatus }) {
  const close = useCloseDialog();
  const change = useApiAction('changeSettings', () => {
    toast.success(t`The setting is saved.`);
    close();
  });
  const { register, handleSubmit, formState } = useForm({
    resolver: inputResolver(formSchema),
    defaultValues: { witness_addresses: status.cluster?.settings.witness_addresses.join(', ') ?? '' },
  });
  const submit = handleSubmit((body) => change.mutate({ body }));
  return (
    <FormDialog
      title={t`Choose witnesses`}
      description={t`Choose machines that a server without a network cannot reach, and that do not fail together with main.`}
      action={t`Save`}
      busy={change.isPending}
      reasons={blockedBy(status.actions.change_settings)}
      fault={shownFault(change.error)}
      onSubmit={(event) => void submit(event)}
      onClose={close}
    >
      <TextField
        label={t`IP addresses`}
        dir="ltr"
        hint={t`Up to 8, separated by commas. Leave it empty for the gateway and the routers.`}
        error={formState.errors.witness_addresses?.message}
        {...register('witness_addresses')}
      />
    </FormDialog>
  );
}
