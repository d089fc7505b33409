import { t } from '@lingui/core/macro';
import { useWrites } from '../../../api/writes.ts';
import { Banner } from '../../../ui/banner.tsx';
import { SamePageLink } from '../../../ui/same-page-link.tsx';

/**
 * Shown above every page while this server takes no changes. A read-only server is normal, so only a main that is cut off
 * gets a warning.
 */
export function ReadOnlyBanner() {
  const { allowed, isCutOff, sentence, mainUrl } = useWrites();
  if (allowed) return null;
  return (
    <section aria-label={t`Read-only`} className="mb-5 print:hidden">
      <Banner tone={isCutOff ? 'warn' : 'info'} role="status">
        <p className="font-semibold">{sentence}</p>
        {isCutOff ? <p>{t`Tell an admin.`}</p> : null}
        {mainUrl === null ? null : (
          <p>
            {t`Changes are made on the main server:`} <SamePageLink server={mainUrl} />
          </p>
        )}
      </Banner>
    </section>
  );
}
