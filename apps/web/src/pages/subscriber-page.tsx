import { t } from '@lingui/core/macro';
import { Link, useNavigate, useParams } from 'react-router';
import { notLoaded } from '../api/not-loaded.ts';
import { rowIdOf } from '../api/row-id.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { AuditLink } from '../features/panel/audit/audit-link.tsx';
import { SubscriberInvoices } from '../features/panel/invoices/subscriber-invoices.tsx';
import { SubscriberDetails } from '../features/panel/subscribers/subscriber-details.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useTitle } from '../ui/use-title.ts';
import { NotFoundPage } from './not-found-page.tsx';

export function SubscriberPage() {
  const id = rowIdOf(useParams()['id']);
  return id === null ? <NotFoundPage /> : <Shown id={id} />;
}

function Shown({ id }: { id: number }) {
  const subscriber = useApiQuery('readSubscriber', { params: { id } });
  const navigate = useNavigate();
  const name = subscriber.data?.username ?? t`Subscriber`;
  useTitle(name);
  return (
    <>
      <p className="text-sm">
        <Link className="text-accent underline" to="/subscribers">
          {t`All subscribers`}
        </Link>
      </p>
      <h1 className="mb-5 text-2xl font-semibold break-all">
        <bdi>{name}</bdi>
      </h1>
      {subscriber.data === undefined ? (
        <NotLoaded {...notLoaded(subscriber)} />
      ) : (
        <SubscriberDetails
          subscriber={subscriber.data}
          auditLink={<AuditLink entity="subscriber" id={id} />}
          invoices={<SubscriberInvoices id={id} />}
          onRemoved={() => {
            void navigate('/subscribers');
          }}
        />
      )}
    </>
  );
}
