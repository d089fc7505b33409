import { t } from '@lingui/core/macro';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { useState } from 'react';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { languageNames } from '../../../stores/language.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge } from '../../../ui/badge.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { ChannelDialog } from './channel-dialog.tsx';
import { DeliveryState } from './delivery-log.tsx';
import { kindWords } from '../channel-words.ts';

type OpenDialog = { kind: 'edit'; channel: Channel | null } | { kind: 'remove'; channel: Channel };

export function ChannelRows({ channels }: { channels: readonly Channel[] }) {
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const reasons = useViewerReasons();
  const close = (): void => {
    setDialog(null);
  };
  const count = channels.filter(({ enabled }) => enabled).length;
  return (
    <>
      <ActRow
        title={t`Channels`}
        act={
          <WriteButton
            compact
            reasons={reasons}
            onClick={() => setDialog({ kind: 'edit', channel: null })}
          >{t`Add channel`}</WriteButton>
        }
      >
        {count === 0 ? t`No channel is on, so a failure sends no message.` : t`Switched on: ${count}`}
      </ActRow>
      {channels.map((channel) => (
        <ChannelRow key={channel.id} channel={channel} onOpen={setDialog} />
      ))}
      {dialog?.kind === 'edit' ? <ChannelDialog channel={dialog.channel} onClose={close} /> : null}
      {dialog?.kind === 'remove' ? <RemoveChannel channel={dialog.channel} onClose={close} /> : null}
    </>
  );
}

function targetText(channel: Channel): string {
  if (channel.kind === 'email') return channel.to.join(', ');
  return channel.kind === 'telegram' ? channel.chat_id : channel.url_host;
}

function ChannelRow({ channel, onOpen }: { channel: Channel; onOpen: (dialog: OpenDialog) => void }) {
  const reasons = useViewerReasons();
  const test = useApiAction('testChannel');
  const open = (kind: OpenDialog['kind']) => (): void => {
    // The last result says nothing about the changed channel.
    test.reset();
    onOpen({ kind, channel });
  };
  return (
    <ActRow
      title={<bdi>{channel.name}</bdi>}
      act={
        <>
          <WriteButton
            compact
            reasons={reasons}
            busy={test.isPending}
            onClick={() => {
              test.mutate({ params: { id: channel.id }, body: {} });
            }}
          >{t`Send test`}</WriteButton>
          <WriteButton compact reasons={reasons} onClick={open('edit')}>{t`Edit`}</WriteButton>
          <WriteButton compact reasons={reasons} onClick={open('remove')}>{t`Remove`}</WriteButton>
        </>
      }
    >
      <p>
        {channel.enabled ? null : <Badge>{t`Off`}</Badge>} {kindWords()[channel.kind]} ·{' '}
        <bdi dir="ltr">{targetText(channel)}</bdi> ·{' '}
        <bdi lang={channel.language}>{languageNames[channel.language]}</bdi>
      </p>
      <div role="status" className="not-empty:mt-1.5">
        {test.data === undefined ? null : (
          <DeliveryState state={test.data.delivered ? 'delivered' : 'failed'} cause={test.data.cause} />
        )}
      </div>
      <FormFault fault={shownFault(test.error)} />
    </ActRow>
  );
}

function RemoveChannel({ channel, onClose }: { channel: Channel; onClose: () => void }) {
  const remove = useApiAction('removeChannel', onClose);
  return (
    <RemoveDialog
      what={channel.name}
      description={t`It gets no more messages, and its secrets are deleted.`}
      busy={remove.isPending}
      reasons={[]}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ params: { id: channel.id } });
      }}
      onClose={onClose}
    />
  );
}
