/** The fields that differ between the kinds of channel. */
import { t } from '@lingui/core/macro';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import type { UseFormRegisterReturn } from 'react-hook-form';
import { CheckField, SecretField, SelectField, TextField } from '../../../ui/field.tsx';
import { SMTP_PORTS, type ChannelValues } from './channel-values.ts';

export interface FieldsProps {
  /** null: a new channel. */
  channel: Channel | null;
  field: (name: keyof ChannelValues) => UseFormRegisterReturn & { error: string | undefined };
}

const keptHint = (): string => t`It is never shown. Empty: it stays as it is.`;

export function TelegramFields({ channel, field }: FieldsProps) {
  return (
    <>
      <SecretField
        label={t`Bot token`}
        autoComplete="new-password"
        hint={channel === null ? t`From BotFather in Telegram.` : keptHint()}
        {...field('bot_token')}
      />
      <TextField
        label={t`Chat ID`}
        dir="ltr"
        placeholder="-1001234567890"
        hint={t`Add the bot to the chat first.`}
        {...field('chat_id')}
      />
    </>
  );
}

export function EmailFields({ channel, field, security }: FieldsProps & Pick<ChannelValues, 'security'>) {
  return (
    <>
      <TextField label={t`SMTP server`} dir="ltr" placeholder="smtp.example.com" {...field('host')} />
      <div className="grid grid-cols-2 items-start gap-4">
        <SelectField label={t`Encryption`} {...field('security')}>
          <option value="starttls">STARTTLS</option>
          <option value="tls">TLS</option>
          <option value="none">{t`Unencrypted`}</option>
        </SelectField>
        <TextField
          label={t`Port`}
          dir="ltr"
          inputMode="numeric"
          placeholder={String(SMTP_PORTS[security])}
          {...field('port')}
        />
      </div>
      <TextField label={t`User name`} dir="ltr" hint={t`May be empty.`} {...field('username')} />
      <SecretField
        label={t`Password`}
        autoComplete="new-password"
        hint={channel === null ? undefined : keptHint()}
        {...field('password')}
      />
      <TextField label={t`Sender`} dir="ltr" inputMode="email" placeholder="panel@example.com" {...field('from')} />
      <TextField label={t`Recipients`} dir="ltr" hint={t`Separated by commas.`} {...field('to')} />
    </>
  );
}

export function WebhookFields({ channel, field }: FieldsProps) {
  const isSigned = channel?.kind === 'webhook' && channel.signed;
  return (
    <>
      <TextField
        label={t`URL`}
        dir="ltr"
        inputMode="url"
        hint={channel === null ? undefined : keptHint()}
        {...field('url')}
      />
      <SelectField
        label={t`Format`}
        hint={t`For Discord, add /slack to the URL. Teams is not supported.`}
        {...field('format')}
      >
        <option value="standard">{t`Standard Webhooks`}</option>
        <option value="slack">{t`Slack, Mattermost, Discord`}</option>
      </SelectField>
      <SecretField
        label={t`Signing secret`}
        autoComplete="new-password"
        placeholder="whsec_…"
        hint={isSigned ? keptHint() : t`May be empty.`}
        {...field('signing_secret')}
      />
      {isSigned ? <CheckField label={t`Remove the signing secret`} {...field('unsigned')} /> : null}
    </>
  );
}
