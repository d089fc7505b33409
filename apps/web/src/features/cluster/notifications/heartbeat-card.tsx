import { t } from '@lingui/core/macro';
import { heartbeatUrlBodySchema } from '@proxpanel/contracts/cluster/notifications';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { setHeartbeatUrl } from '../../../api/notifications.ts';
import { usePanelChange } from '../../../api/panel-changes.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Card } from '../../../ui/card.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';

const purpose = (): string =>
  t`The cluster calls this URL regularly. If all servers are down, your monitor notices the silence.`;

/** The URL is a secret, so the page knows only its host. null: none is set. */
export function HeartbeatCard({ host }: { host: string | null }) {
  const [dialog, setDialog] = useState<'edit' | 'remove' | null>(null);
  const reasons = useViewerReasons();
  const show = (next: typeof dialog) => (): void => {
    setDialog(next);
  };
  const buttons = (
    <>
      <WriteButton compact reasons={reasons} onClick={show('edit')}>{t`Set URL`}</WriteButton>
      {host === null ? null : <WriteButton compact reasons={reasons} onClick={show('remove')}>{t`Remove`}</WriteButton>}
    </>
  );
  return (
    <Card title={t`Outside monitor`}>
      <ActRow title={t`Heartbeat URL`} help={purpose()} act={buttons}>
        {host === null ? (
          t`Off`
        ) : (
          <bdi dir="ltr" className="break-words">
            {host}
          </bdi>
        )}
      </ActRow>
      {dialog === 'edit' ? <HeartbeatDialog onClose={show(null)} /> : null}
      {dialog === 'remove' ? <RemoveHeartbeat onClose={show(null)} /> : null}
    </Card>
  );
}

function HeartbeatDialog({ onClose }: { onClose: () => void }) {
  const { form, dialog } = useNewRowForm({
    empty: { url: '' },
    schema: heartbeatUrlBodySchema,
    add: setHeartbeatUrl,
    onSaved: onClose,
  });
  return (
    <FormDialog
      title={t`Heartbeat URL`}
      description={purpose()}
      action={t`Save`}
      {...dialog}
      reasons={[]}
      onClose={onClose}
    >
      <TextField
        label={t`URL`}
        dir="ltr"
        inputMode="url"
        error={form.formState.errors.url?.message}
        {...form.register('url')}
      />
    </FormDialog>
  );
}

function RemoveHeartbeat({ onClose }: { onClose: () => void }) {
  const remove = usePanelChange(setHeartbeatUrl, onClose);
  return (
    <RemoveDialog
      what={t`Heartbeat URL`}
      description={t`Pause your monitor first, or it will raise an alarm.`}
      busy={remove.isPending}
      reasons={[]}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ url: null });
      }}
      onClose={onClose}
    />
  );
}
