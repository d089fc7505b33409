import { t } from '@lingui/core/macro';
import type { Channel } from '@proxpanel/contracts/cluster/notifications';

export const kindWords = (): Record<Channel['kind'], string> => ({
  telegram: t`Telegram`,
  email: t`E-mail`,
  webhook: t`Webhook`,
});
