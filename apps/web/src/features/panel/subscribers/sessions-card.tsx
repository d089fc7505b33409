import { t } from '@lingui/core/macro';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import type { SubscriberSessions } from '@proxpanel/contracts/radius/coa';
import { useState } from 'react';
import { useSubscriberSessions } from '../../../api/coa.ts';
import { shownFault } from '../../../api/faults.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Card, Fact } from '../../../ui/card.tsx';
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx';
import { dateTimeText, unknownText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Ago } from '../../../ui/server-time.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { speedCaveat } from '../../nas-type-words.ts';
import { causeText, requestWords } from './request-words.ts';

type Session = SubscriberSessions['sessions'][number];

/** A subscriber's sessions, with Disconnect and the routers' answers. */
export function SessionsCard({ subscriber }: { subscriber: Subscriber }) {
  const [isAsking, setIsAsking] = useState(false);
  const query = useSubscriberSessions(subscriber.id);
  const sessions = query.isError ? undefined : query.data?.sessions;
  const reasons = [...useWrites().reasons, ...reasonsAgainst(sessions)];
  return (
    <Card
      title={t`Sessions`}
      aside={
        <WriteButton
          reasons={reasons}
          onClick={() => {
            setIsAsking(true);
          }}
        >
          {t`Disconnect`}
        </WriteButton>
      }
    >
      {sessions === undefined ? (
        <NotLoaded {...notLoaded(query)} />
      ) : sessions.length === 0 ? (
        <p className="text-muted">{t`No session is open.`}</p>
      ) : (
        <ul className="divide-y divide-line">
          {sessions.map((session) => (
            <SessionItem key={session.id} session={session} />
          ))}
        </ul>
      )}
      {isAsking ? (
        <DisconnectDialog
          subscriber={subscriber}
          reasons={reasons}
          onClose={() => {
            setIsAsking(false);
          }}
        />
      ) : null}
    </Card>
  );
}

function reasonsAgainst(sessions: readonly Session[] | undefined): string[] {
  if (sessions === undefined) return [t`The sessions are not known.`];
  const open = sessions.filter((session) => session.is_open);
  if (open.length === 0) return [t`No session is open.`];
  return open.some((session) => session.coa_enabled)
    ? []
    : [t`Disconnect and CoA is off for this subscriber’s router.`];
}

function SessionItem({ session }: { session: Session }) {
  return (
    <li className="flex flex-col gap-3 py-3 first:pt-0 last:pb-0">
      <dl className="grid grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
        <Fact label={t`Router`} title={session.router_address}>
          <bdi>{session.router_name ?? session.router_address}</bdi>
        </Fact>
        <Fact label={t`Address`}>
          <bdi>{session.framed_ip ?? unknownText()}</bdi>
        </Fact>
        <Fact label={t`Started`}>{session.started_at === null ? unknownText() : dateTimeText(session.started_at)}</Fact>
        <Fact label={t`State`}>
          {session.is_open ? <Badge tone="good">{t`online`}</Badge> : <Badge>{t`ended`}</Badge>}
        </Fact>
        <Answer label={t`Disconnect`} session={session} task="disconnect" />
        <Answer label={t`Speed change`} session={session} task="speed_change" />
      </dl>
      {session.is_open && session.router_type !== null && session.router_type !== 'mikrotik' ? (
        <p className="text-sm text-muted">{speedCaveat()}</p>
      ) : null}
      {session.is_open && !session.coa_enabled ? (
        <p className="text-sm text-muted">
          {t`Changes apply from the next connection, because Disconnect and CoA is off.`}
        </p>
      ) : null}
    </li>
  );
}

function Answer({ label, session, task }: { label: string; session: Session; task: 'disconnect' | 'speed_change' }) {
  const { [task]: request, router_type: routerType } = session;
  if (request === null) return null;
  const [tone, words] = requestWords(request, task === 'disconnect' || routerType === 'mikrotik');
  const answer = request.state === 'ended' || request.answer?.outcome === 'nak' ? request.answer : null;
  return (
    <Fact label={label} wide>
      <span className="flex flex-wrap items-baseline gap-x-2">
        <span aria-live="polite">
          <Badge tone={tone}>{words}</Badge>{' '}
          {answer?.error_cause == null ? null : causeText(answer.error_cause, routerType)}
        </span>
        <span className="text-sm text-muted">{answer === null ? null : <Ago at={answer.at} />}</span>
      </span>
    </Fact>
  );
}

interface DisconnectDialogProps {
  subscriber: Subscriber;
  reasons: readonly string[];
  onClose: () => void;
}

function DisconnectDialog({ subscriber, reasons, onClose }: DisconnectDialogProps) {
  const disconnect = useApiAction('disconnectSubscriber', onClose);
  return (
    <ConfirmDialog
      title={t`Disconnect ${{ name: subscriber.username }}?`}
      description={t`This ends the open sessions on routers with Disconnect and CoA.`}
      action={t`Disconnect`}
      kind="danger"
      busy={disconnect.isPending}
      reasons={reasons}
      fault={shownFault(disconnect.error)}
      onConfirm={() => {
        disconnect.mutate({ params: { id: subscriber.id } });
      }}
      onClose={onClose}
    >
      <p>{t`An active subscriber can connect again at once. To prevent that, disable the account instead.`}</p>
    </ConfirmDialog>
  );
}
