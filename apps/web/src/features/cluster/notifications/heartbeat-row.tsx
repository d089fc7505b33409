import { t } from '@lingui/core/macro';
import { heartbeatUrlBodySchema, type NotificationSettings } from '@proxpanel/contracts/cluster/notifications';
import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { call } from '../../../api/client.ts';
import { shownFault } from '../../../api/faults.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge } from '../../../ui/badge.tsx';
import { TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { Ago } from '../../../ui/server-time.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { DeliveryState } from './delivery-log.tsx';

const purpose = (): string =>
  t`The cluster calls this URL regularly. If all servers are down, your monitor notices the silence.`;

/** The URL is a secret, so the page knows only its host. */
export function HeartbeatRow({ settings }: { settings: NotificationSettings }) {
  const host = (settings.heartbeat ?? settings.unused_heartbeat)?.url_host ?? null;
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
    <ActRow title={t`Outside monitor`} help={purpose()} act={buttons}>
      {host === null ? (
        t`Not set`
      ) : (
        <bdi dir="ltr" className="break-words">
          {host}
        </bdi>
      )}
      {host === null ? null : <LastCall heartbeat={settings.heartbeat} />}
      {dialog === 'edit' ? <HeartbeatDialog onClose={show(null)} /> : null}
      {dialog === 'remove' ? <RemoveHeartbeat onClose={show(null)} /> : null}
    </ActRow>
  );
}

/** `heartbeat` null: the URL is another cluster's. */
function LastCall({ heartbeat }: Pick<NotificationSettings, 'heartbeat'>) {
  if (heartbeat === null) {
    return (
      <div className="mt-2 text-sm">
        <Badge tone="warn">
          <TriangleAlert aria-hidden className="size-3.5" />
          {t`Not called`}
        </Badge>
        <p className="text-ink-2">{t`It was set in another cluster. If this server replaces that cluster, set the URL again.`}</p>
      </div>
    );
  }
  const call = heartbeat.last_call;
  return (
    <div className="flex flex-wrap items-baseline gap-x-2">
      <p className="text-sm text-muted">
        {t`Last call from this server:`} {call === undefined ? t`none yet` : <Ago at={call.at} />}
      </p>
      <div role="status">
        {call === undefined ? null : (
          <DeliveryState state={call.cause === null ? 'delivered' : 'failed'} cause={call.cause} />
        )}
      </div>
    </div>
  );
}

function HeartbeatDialog({ onClose }: { onClose: () => void }) {
  const { form, dialog } = useNewRowForm({
    empty: { url: '' },
    schema: heartbeatUrlBodySchema,
    add: (body) => call('setHeartbeatUrl', { body }),
    onSaved: onClose,
  });
  return (
    <FormDialog
      title={t`Heartbeat URL`}
      description={purpose()}
      action={t`Save and test`}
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
  const remove = useApiAction('setHeartbeatUrl', onClose);
  return (
    <RemoveDialog
      what={t`Heartbeat URL`}
      description={t`Pause your monitor first, or it will raise an alert.`}
      busy={remove.isPending}
      reasons={[]}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ body: { url: null } });
      }}
      onClose={onClose}
    />
  );
}
