import { t } from '@lingui/core/macro';
import type { Availability, StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { displayNameSchema } from '@proxpanel/contracts/primitives';
import { useForm } from 'react-hook-form';
import { toast } from 'sonner';
import { z } from 'zod';
import { ApiError, wholeTextOf } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { inputResolver } from '../../../api/input-faults.ts';
import { blockedBy } from '../../../api/reasons.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useCloseDialog } from '../../../stores/cluster-address.ts';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';

const formSchema = z.object({ display_name: displayNameSchema });

interface RenameDialogProps {
  node: StatusNode;
  /** Whether this server takes such a change now. */
  change: Availability;
}

/** Gives a server another name. */
export function RenameDialog({ node, change }: RenameDialogProps) {
  const close = useCloseDialog();
  const rename = useApiAction('renameNode', () => {
    toast.success(t`The server has its new name.`);
    close();
  });
  const { register, handleSubmit, formState, setError } = useForm({
    resolver: inputResolver(formSchema),
    defaultValues: { display_name: node.display_name },
  });
  const submit = handleSubmit((body) => {
    rename.mutate(
      { params: { id: node.id }, body },
      {
        onError: (error) => {
          if (isAboutName(error)) {
            setError('display_name', { message: wholeTextOf(error) }, { shouldFocus: true });
          }
        },
      },
    );
  });
  const blocked = blockedBy(change);
  return (
    <FormDialog
      title={t`Rename ${{ name: node.display_name }}`}
      description={t`Every page and the command line then use the new name. Older events keep the old one.`}
      action={t`Save`}
      busy={rename.isPending}
      reasons={formState.isDirty ? blocked : [...blocked, t`Nothing is changed yet.`]}
      fault={isAboutName(rename.error) ? null : shownFault(rename.error)}
      onSubmit={(event) => void submit(event)}
      onClose={close}
    >
      <TextField
        label={t`Display name`}
        dir="auto"
        hint={t`Name the place, not the role: roles move.`}
        error={formState.errors.display_name?.message}
        {...register('display_name')}
      />
    </FormDialog>
  );
}

function isAboutName(error: Error | null): boolean {
  return error instanceof ApiError && error.field === 'display_name';
}
