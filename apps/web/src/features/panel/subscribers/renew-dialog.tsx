import { t } from '@lingui/core/macro';
import type { Renewal, Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Banner } from '../../../ui/banner.tsx';
import { Fact } from '../../../ui/card.tsx';
import { FormDialog } from '../../../ui/form-dialog.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { TimeZoneNote } from '../../../ui/time-zone-note.tsx';
import { slowText } from './sign-in-words.ts';

/** Shows the expiry that a renewal gives, and saves it. */
export function RenewDialog({ subscriber, onClose }: { subscriber: Subscriber; onClose: () => void }) {
  const { reasons } = useWrites();
  const preview = useApiQuery('previewRenewal', { params: { id: subscriber.id } });
  const renewal = preview.data;
  const renew = useApiAction('changeSubscriber', ({ username }) => {
    toast.success(t`Renewed ${{ name: username }}.`);
    onClose();
  });
  return (
    <FormDialog
      title={t`Renew ${{ name: subscriber.username }}`}
      description={t`Adds the service’s validity to the time that is left. It makes no invoice.`}
      action={t`Renew`}
      busy={renew.isPending}
      reasons={[...reasons, ...reasonsAgainst(renewal)]}
      fault={shownFault(renew.error)}
      onSubmit={(event) => {
        event.preventDefault();
        if (renewal === undefined) return;
        const { id, row_version } = renewal.subscriber;
        renew.mutate({ params: { id }, body: { row_version, expires_at: renewal.expires_at } });
      }}
      onClose={onClose}
    >
      {renewal === undefined ? <NotLoaded {...notLoaded(preview)} /> : <Preview renewal={renewal} />}
    </FormDialog>
  );
}

function reasonsAgainst(renewal: Renewal | undefined): string[] {
  if (renewal === undefined) return [t`The new expiry is not known.`];
  return renewal.expires_at === renewal.subscriber.expires_at ? [t`It never expires: there is nothing to renew.`] : [];
}

const expiryText = (at: string | null): string => (at === null ? t`never` : dateTimeText(at));

function Preview({ renewal }: { renewal: Renewal }) {
  const { subscriber, expires_at: expiresAt } = renewal;
  const speed = useApiQuery('signInOutlook', { params: { id: subscriber.id } }).data?.speed ?? null;
  const slow = speed === null ? null : slowText(speed);
  const notes = [
    ...reasonsAgainst(renewal),
    ...(subscriber.expires_at === null && expiresAt !== null ? [t`It has no expiry now. Renewing gives it one.`] : []),
    ...(subscriber.expires_at !== null && expiresAt === null
      ? [t`Its service is valid without end, so it will never expire.`]
      : []),
    ...(subscriber.is_active ? [] : [t`It stays inactive, so it cannot connect.`]),
    ...(slow === null ? [] : [slow, t`Renewing does not change that.`]),
  ];
  return (
    <>
      <dl className="grid gap-x-6 gap-y-3 sm:grid-cols-2">
        <Fact label={t`Present expiry`}>{expiryText(subscriber.expires_at)}</Fact>
        <Fact label={t`New expiry`}>
          <strong className="font-semibold">{expiryText(expiresAt)}</strong>
        </Fact>
      </dl>
      <TimeZoneNote />
      {notes.length === 0 ? null : <Banner tone="warn">{notes.join(' ')}</Banner>}
    </>
  );
}
