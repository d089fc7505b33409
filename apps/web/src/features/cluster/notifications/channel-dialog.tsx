import { t } from '@lingui/core/macro';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';
import { useWatch } from 'react-hook-form';
import { toast } from 'sonner';
import { saveChannel } from '../../../api/notifications.ts';
import { useNewRowForm } from '../../../api/row-form.ts';
import { useViewerReasons } from '../../../api/viewer.ts';
import { languageNames } from '../../../stores/language.ts';
import { CheckField, SelectField, TextField } from '../../../ui/field.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { EmailFields, TelegramFields, WebhookFields, type FieldsProps } from './channel-fields.tsx';
import { channelFormSchema, valuesOf } from './channel-values.ts';
import { kindWords } from '../channel-words.ts';

const optionsOf = (words: Readonly<Record<string, string>>) =>
  Object.entries(words).map(([value, word]) => (
    <option key={value} value={value}>
      {word}
    </option>
  ));

/** Adds or changes a channel. It works on a secondary too, which forwards the change to main. */
export function ChannelDialog({ channel, onClose }: { channel: Channel | null; onClose: () => void }) {
  const reasons = useViewerReasons();
  const { form, dialog } = useNewRowForm({
    empty: valuesOf(channel),
    schema: channelFormSchema(channel === null),
    add: (body) => saveChannel(channel?.id, body),
    onSaved: ({ name }) => {
      toast.success(t`Saved ${name}.`);
      onClose();
    },
  });
  const [kind, security] = useWatch({ control: form.control, name: ['kind', 'security'] });
  const { errors } = form.formState;
  const field: FieldsProps['field'] = (name) => ({ ...form.register(name), error: errors[name]?.message });
  return (
    <FormDialog
      title={channel === null ? t`Add channel` : t`Edit ${{ name: channel.name }}`}
      description={t`Gets alerts, recoveries, failovers and switchovers.`}
      action={t`Save`}
      {...dialog}
      reasons={reasons}
      onClose={onClose}
    >
      {channel === null ? (
        <SelectField label={t`Type`} {...field('kind')}>
          {optionsOf(kindWords())}
        </SelectField>
      ) : null}
      <div className="grid grid-cols-2 items-start gap-4">
        <TextField label={t`Name`} placeholder={kindWords()[kind]} {...field('name')} />
        <SelectField label={t`Language`} {...field('language')}>
          {optionsOf(languageNames)}
        </SelectField>
      </div>
      {kind === 'telegram' ? <TelegramFields channel={channel} field={field} /> : null}
      {kind === 'email' ? <EmailFields channel={channel} field={field} security={security} /> : null}
      {kind === 'webhook' ? <WebhookFields channel={channel} field={field} /> : null}
      {channel === null ? null : <CheckField label={t`Send messages`} {...field('enabled')} />}
    </FormDialog>
  );
}
