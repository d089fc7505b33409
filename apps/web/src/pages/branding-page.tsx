import { t } from '@lingui/core/macro';
import { ImageCard } from '../features/panel/branding/image-card.tsx';
import { useTitle } from '../ui/use-title.ts';

/** Settings → Branding. */
export function BrandingPage() {
  useTitle(t`Branding`);
  return (
    <div className="grid items-start gap-5 lg:grid-cols-2">
      <ImageCard
        kind="logo"
        title={t`Logo`}
        explanation={t`On every page and on the sign-in page, in place of the name.`}
      />
      <ImageCard
        kind="login_background"
        title={t`Login background`}
        explanation={t`Behind the form of the sign-in page. It fills the window, so its edges may be cut off.`}
      />
    </div>
  );
}
