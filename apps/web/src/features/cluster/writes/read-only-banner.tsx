import { t } from '@lingui/core/macro';
import { Link } from 'react-router';
import { usePolledStatus } from '../../../api/cluster-status.ts';
import { useWrites } from '../../../api/writes.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { SamePageLink } from '../../../ui/same-page-link.tsx';
import { localTime } from '../said.tsx';

/**
 * Shown above every page while this server takes no changes. It does not look like an error, because a read-only server is
 * normal. Admins also see if main is lost: then nobody can write, and a link to main would lead nowhere.
 */
export function ReadOnlyBanner({ seesAll }: { seesAll: boolean }) {
  const { allowed, sentence, mainUrl } = useWrites();
  const { data: verdict } = usePolledStatus((status) => status.verdict, { enabled: seesAll });
  if (allowed) return null;
  if (seesAll && verdict?.code.startsWith('main_lost') === true) {
    return (
      <section aria-label={t`Read-only`} className="mb-5">
        <Banner tone="bad" role="status">
          <p>
            <strong className="font-semibold">
              {verdict.since === null
                ? t`Nobody can write.`
                : t`Nobody can write since ${{ time: localTime(verdict.since) }}.`}
            </strong>{' '}
            <Link to={CLUSTER_TAB} className="font-medium underline">
              {t`Open Cluster`}
            </Link>
          </p>
        </Banner>
      </section>
    );
  }
  return (
    <section aria-label={t`Read-only`} className="mb-5">
      <Banner tone="info" role="status">
        <p>
          <strong className="font-semibold">
            {mainUrl === null ? t`This server takes no changes now.` : t`This server is a copy and takes no changes.`}
          </strong>{' '}
          {sentence}
        </p>
        {mainUrl === null ? null : (
          <p>
            {t`Changes are made on the main server:`} <SamePageLink server={mainUrl} />
          </p>
        )}
      </Banner>
    </section>
  );
}
