import { t } from '@lingui/core/macro';
import { useMe } from '../api/session.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { ownOrder } from '../stores/language.ts';
import { exactTimeText } from '../ui/format.ts';
import { useServerTime } from '../ui/server-time.tsx';

/** Shown only on paper, above every page of the Cluster tab: the cluster, the server, the time, and who printed the page. */
export function PrintedHead({ server }: { server: string }) {
  const company = useApiQuery('readPanelSettings').data?.settings.company_name ?? '';
  const person = useMe().data?.user.username ?? '';
  const minute = useServerTime((nowMs) => nowMs - (nowMs % 60_000));
  const cluster = company === '' ? t`Cluster` : t`${company} cluster`;
  return (
    <p className="mb-3 hidden text-sm print:block">
      {[cluster, ownOrder(server), exactTimeText(new Date(minute).toISOString()), t`printed by ${person}`].join(' · ')}
    </p>
  );
}
