import { t } from '@lingui/core/macro';
import { useWrites } from '../../../api/writes.ts';
import { Banner } from '../../../ui/banner.tsx';
import { SamePageLink } from '../../../ui/same-page-link.tsx';

/**
 * Shown above every page while this server takes no changes. It does not look like an error, because a read-only server is
 * normal.
 */
export function ReadOnlyBanner() {
  const { allowed, sentence, mainUrl } = useWrites();
  if (allowed) return null;
  return (
    <section aria-label={t`Read-only`} className="mb-5 print:hidden">
      <Banner tone="info" role="status">
        <p className="font-semibold">{sentence}</p>
        {mainUrl === null ? null : (
          <p>
            {t`Changes are made on the main server:`} <SamePageLink server={mainUrl} />
          </p>
        )}
      </Banner>
    </section>
  );
}
