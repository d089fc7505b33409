import { t } from '@lingui/core/macro';
import { TokenList } from '../features/panel/tokens/token-list.tsx';
import { useTitle } from '../ui/use-title.ts';

/** Settings → API tokens: which programs may call the panel. */
export function TokensPage() {
  useTitle(t`API tokens`);
  return <TokenList />;
}
