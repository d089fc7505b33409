import { t } from '@lingui/core/macro';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useState, type ReactNode } from 'react';
import { Link } from 'react-router';
import { toast } from 'sonner';
import { useSubscriberSessions } from '../../../api/coa.ts';
import { shownFault } from '../../../api/faults.ts';
import { seesRecords, useMe } from '../../../api/session.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Card, Fact } from '../../../ui/card.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { WriteButton } from '../../../ui/write-button.tsx';
import { SessionsCard } from './sessions-card.tsx';
import { WhenItApplies } from '../when-it-applies.tsx';
import { RejectsCard } from './rejects-card.tsx';
import { RenewDialog } from './renew-dialog.tsx';
import { SignInLine } from './sign-in-line.tsx';
import { StateBadges } from './state-badges.tsx';
import { SubscriberDialog } from './subscriber-dialog.tsx';
import { UsageCard } from './usage-card.tsx';

interface SubscriberDetailsProps {
  subscriber: Subscriber;
  /** Resellers are shown neither of these two. */
  auditLink: ReactNode;
  invoices: ReactNode;
  onRemoved: () => void;
}

/** Shows one subscriber with traffic and possible actions. */
export function SubscriberDetails({ subscriber, auditLink, invoices, onRemoved }: SubscriberDetailsProps) {
  const [dialog, setDialog] = useState<{ kind: 'edit' | 'renew' | 'remove'; subscriber: Subscriber } | null>(null);
  const seesAll = seesRecords(useMe().data);
  const { reasons } = useWrites();
  // The sessions are polled, and the subscriber is not.
  const isOnline = useSubscriberSessions(subscriber.id).data?.sessions.some((session) => session.is_open);
  const close = (): void => {
    setDialog(null);
  };
  return (
    <div className="flex flex-col gap-5">
      <SignInLine subscriber={subscriber} isOnline={isOnline ?? subscriber.is_online} />
      <Card
        title={t`Account`}
        aside={<StateBadges subscriber={{ ...subscriber, is_online: isOnline ?? subscriber.is_online }} />}
      >
        <Facts subscriber={subscriber} seesAll={seesAll} />
        <div className="mt-4 flex flex-wrap gap-2">
          <WriteButton
            kind="primary"
            reasons={reasons}
            onClick={() => {
              setDialog({ kind: 'edit', subscriber });
            }}
          >
            {t`Edit`}
          </WriteButton>
          <WriteButton
            reasons={subscriber.service_id === null ? [...reasons, t`Choose a service first.`] : reasons}
            onClick={() => {
              setDialog({ kind: 'renew', subscriber });
            }}
          >
            {t`Renew`}
          </WriteButton>
          {seesAll ? (
            <Link className={buttonClass('plain')} to={`/invoices?subscriber=${String(subscriber.id)}`}>
              {t`Make an invoice`}
            </Link>
          ) : null}
          <WriteButton
            reasons={reasons}
            onClick={() => {
              setDialog({ kind: 'remove', subscriber });
            }}
          >
            {t`Remove`}
          </WriteButton>
          {seesAll ? auditLink : null}
        </div>
      </Card>
      <SessionsCard subscriber={subscriber} />
      <RejectsCard subscriber={subscriber} />
      {seesAll ? invoices : null}
      <UsageCard id={subscriber.id} />
      {/* Use the row from when the dialog was opened. A poll must not replace it while the person edits. */}
      {dialog?.kind === 'edit' ? <SubscriberDialog subscriber={dialog.subscriber} onClose={close} /> : null}
      {dialog?.kind === 'renew' ? <RenewDialog subscriber={dialog.subscriber} onClose={close} /> : null}
      {dialog?.kind === 'remove' ? (
        <RemoveSubscriber subscriber={dialog.subscriber} onClose={close} onRemoved={onRemoved} />
      ) : null}
    </div>
  );
}

function Facts({ subscriber, seesAll }: { subscriber: Subscriber; seesAll: boolean }) {
  const { service_name, reseller_name, expires_at, fixed_ip, note } = subscriber;
  return (
    <dl className="grid grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
      <Fact label={t`Service`}>{service_name === null ? t`none` : <bdi>{service_name}</bdi>}</Fact>
      {seesAll ? (
        <Fact label={t`Reseller`}>{reseller_name === null ? t`none` : <bdi>{reseller_name}</bdi>}</Fact>
      ) : null}
      <Fact label={t`Expires`}>{expires_at === null ? t`never` : dateTimeText(expires_at)}</Fact>
      {fixed_ip == null ? null : <Fact label={t`Fixed IP address`}>{fixed_ip}</Fact>}
      <Fact label={t`Password`}>{subscriber.has_password ? t`stored` : t`none`}</Fact>
      <Fact label={t`Added`}>{dateTimeText(subscriber.created_at)}</Fact>
      <Fact label={t`Last change`}>{dateTimeText(subscriber.updated_at)}</Fact>
      {note === '' ? null : (
        <Fact label={t`Note`} wide>
          <bdi className="whitespace-pre-line">{typedText(note)}</bdi>
        </Fact>
      )}
    </dl>
  );
}

interface RemoveSubscriberProps {
  subscriber: Subscriber;
  onClose: () => void;
  onRemoved: () => void;
}

function RemoveSubscriber({ subscriber, onClose, onRemoved }: RemoveSubscriberProps) {
  const { reasons } = useWrites();
  const remove = useApiAction('removeSubscriber', () => {
    toast.success(t`Removed ${{ name: subscriber.username }}.`);
    onRemoved();
  });
  return (
    <RemoveDialog
      what={subscriber.username}
      description={t`The account can no longer connect. Its invoices stay.`}
      busy={remove.isPending}
      reasons={reasons}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ params: { id: subscriber.id }, body: { row_version: subscriber.row_version } });
      }}
      onClose={onClose}
    >
      <WhenItApplies change="removal" subscriberId={subscriber.id} />
    </RemoveDialog>
  );
}
