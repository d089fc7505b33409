import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { addressSchema, displayNameSchema } from '@proxpanel/contracts/primitives';
import { inputResolver } from '../../../api/input-faults.ts';
import { useForm } from 'react-hook-form';
import { Link } from 'react-router';
import { z } from 'zod';
import { ApiError, wholeTextOf } from '../../../api/errors.ts';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { useClusterPage } from '../../../stores/cluster-page.ts';
import { buttonClass, ReasonedButton } from '../../../ui/button.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { Unsaved } from '../../../ui/unsaved.tsx';
import { unlessEmpty } from '../../../api/typed-fields.ts';
import { StepFoot, StepNotes } from '../../../ui/wizard.tsx';

const formSchema = z.object({ display_name: unlessEmpty(displayNameSchema), address: addressSchema });

interface NameStepProps {
  /** The address at which the other servers reach this one, as far as this server knows. */
  address: string;
  /** Why this server cannot be configured as main now. Empty: it can. */
  reasons: readonly string[];
}

/** Step 1: the name and the address of main. The new cluster secret is shown in a separate dialog. */
export function NameStep({ address, reasons }: NameStepProps) {
  const showSecret = useClusterPage((state) => state.showSecret);
  const setup = useApiAction('setupMain', ({ cluster_secret: secret, secret_fingerprint: fingerprint }) => {
    const sentence = t`This server is now the main server. A second server joins it with this secret.`;
    showSecret({ secret, fingerprint, sentence });
  });
  const { register, handleSubmit, formState, setError } = useForm({
    resolver: inputResolver(formSchema),
    defaultValues: { display_name: '', address },
  });
  const submit = handleSubmit(({ display_name, address: typed }) => {
    const body = { address: typed, ...(display_name === undefined ? {} : { display_name }) };
    setup.mutate(
      { body },
      {
        onError: (error) => {
          const field = fieldOf(error);
          if (field !== null) setError(field, { message: wholeTextOf(error) });
        },
      },
    );
  });
  return (
    <form noValidate className="flex flex-col gap-5" onSubmit={(event) => void submit(event)}>
      <div className="flex max-w-lg flex-col gap-4">
        <TextField
          label={t`Display name`}
          placeholder={t`Beirut DC1`}
          hint={t`Name the place, not the role: roles move. Empty: the host’s name.`}
          error={formState.errors.display_name?.message}
          {...register('display_name')}
        />
        <TextField
          label={t`Address of this server`}
          hint={t`The address at which the other server reaches this one, e.g. inside your VPN.`}
          error={formState.errors.address?.message}
          {...register('address')}
        />
      </div>
      <FormFault fault={fieldOf(setup.error) === null ? shownFault(setup.error) : null} />
      <Changes />
      <StepNotes
        happens={t`This server keeps its data and goes on as before. Nobody is interrupted.`}
        takes={t`A few seconds. PostgreSQL may need one restart later; you choose when.`}
        back={t`Disband the cluster in its Settings. This server keeps its data.`}
      />
      <StepFoot
        back={
          <Link to={CLUSTER_TAB} className={buttonClass('plain')}>
            {t`Back`}
          </Link>
        }
      >
        <ReasonedButton type="submit" kind="primary" align="end" busy={setup.isPending} reasons={reasons}>
          {t`Configure`}
        </ReasonedButton>
      </StepFoot>
      {formState.isDirty && !setup.isSuccess ? <Unsaved /> : null}
    </form>
  );
}

/** A field's refusal stands only beside that field, where it goes away when the person corrects it. */
function fieldOf(error: Error | null): 'address' | 'display_name' | null {
  const field = error instanceof ApiError ? error.field : null;
  return field === 'address' || field === 'display_name' ? field : null;
}

/** Lists what the server changes in PostgreSQL (docs/joining.md#postgresql-on-main). */
function Changes() {
  return (
    <details>
      <summary className="w-fit font-medium text-accent">{t`What is changed on PostgreSQL`}</summary>
      <ul className="mt-2 list-disc ps-5 text-ink-2">
        <li>
          <Trans>
            Settings for replication, such as <code className="font-mono">wal_level</code> and{' '}
            <code className="font-mono">max_wal_senders</code>. A limit is only raised, never lowered.
          </Trans>
        </li>
        <li>{t`Logins for the other servers, each with a password of its own.`}</li>
        <li>{t`A certificate for TLS between the servers, unless PostgreSQL has one of your own.`}</li>
        <li>
          <Trans>
            Later, for each server that joins: a replication slot, and its lines in{' '}
            <code className="font-mono">pg_hba.conf</code>.
          </Trans>
        </li>
      </ul>
    </details>
  );
}
