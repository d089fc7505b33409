import { t } from '@lingui/core/macro';
import { addressSchema, clusterSecretSchema, displayNameSchema } from '@proxpanel/contracts/primitives';
import { inputResolver } from '../../../api/input-faults.ts';
import { useForm, useWatch } from 'react-hook-form';
import { Link } from 'react-router';
import { z } from 'zod';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { SecretField, TextField } from '../../../ui/field.tsx';
import { Unsaved } from '../../../ui/unsaved.tsx';
import { unlessEmpty } from '../../../api/typed-fields.ts';
import { StepFoot, StepNotes } from '../../../ui/wizard.tsx';

const formSchema = z.object({
  main_address: addressSchema,
  cluster_secret: clusterSecretSchema,
  display_name: unlessEmpty(displayNameSchema),
});
export type JoinInput = z.output<typeof formSchema>;

interface AddressFormProps {
  /** What was typed before, if the person has come back to this step. */
  typed: JoinInput | null;
  reasons: readonly string[];
  onTest: (input: JoinInput) => void;
}

/** Step 1 of a join: where main is, and the secret of its cluster. */
export function AddressForm({ typed, reasons, onTest }: AddressFormProps) {
  const { register, handleSubmit, formState, control } = useForm<z.input<typeof formSchema>, unknown, JoinInput>({
    resolver: inputResolver(formSchema),
    defaultValues: {
      main_address: typed?.main_address ?? '',
      cluster_secret: typed?.cluster_secret ?? '',
      display_name: typed?.display_name ?? '',
    },
  });
  const secret = useWatch({ control, name: 'cluster_secret' });
  return (
    <form noValidate className="flex flex-col gap-5" onSubmit={(event) => void handleSubmit(onTest)(event)}>
      <div className="flex max-w-lg flex-col gap-4">
        <TextField
          label={t`Main Server IP`}
          placeholder="10.0.0.1"
          hint={t`An address, address:port, or the URL of the main server's panel.`}
          error={formState.errors.main_address?.message}
          {...register('main_address')}
        />
        <SecretField
          label={t`Cluster Secret`}
          hint={secretHint(secret)}
          error={formState.errors.cluster_secret?.message}
          {...register('cluster_secret')}
        />
        <TextField
          label={t`Display name`}
          placeholder={t`Tripoli DC2`}
          hint={t`Name the place, not the role: roles move. Empty: the host’s name.`}
          error={formState.errors.display_name?.message}
          {...register('display_name')}
        />
      </div>
      <StepNotes
        happens={t`This server looks for the main server and compares versions, ports, disk and limits. Nothing is changed.`}
        takes={t`A few seconds. A server that does not answer is given up after 5 s.`}
        back={t`There is nothing to undo.`}
      />
      <StepFoot
        back={
          <Link to={CLUSTER_TAB} className={buttonClass('plain')}>
            {t`Back`}
          </Link>
        }
      >
        <ReasonedButton type="submit" kind="primary" align="end" reasons={reasons}>
          {t`Test Connection`}
        </ReasonedButton>
      </StepFoot>
      {formState.isDirty ? <Unsaved /> : null}
    </form>
  );
}

const SECRET_LENGTH = 64;

/**
 * Says how many characters the person has typed or pasted. The field shows only dots, so nobody could see that a part of the
 * secret is missing.
 */
function secretHint(typed: string): string {
  const { length } = typed.trim();
  if (length === 0) return t`The 64 characters that the main server showed when it was configured.`;
  return length === typed.length
    ? t`${length} of ${{ secretLength: SECRET_LENGTH }} characters. It never leaves this server.`
    : t`${length} of ${{ secretLength: SECRET_LENGTH }} characters. The white space around it is left out. It never leaves this server.`;
}
