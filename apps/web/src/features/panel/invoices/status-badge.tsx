import { t } from '@lingui/core/macro';
import type { Invoice } from '@proxpanel/contracts/panel/records';
import { Badge, type Tone } from '../../../ui/badge.tsx';

export const statusWords = (): Record<Invoice['status'], string> => ({
  open: t`open`,
  paid: t`paid`,
  cancelled: t`cancelled`,
});
const tones: Record<Invoice['status'], Tone> = { open: 'warn', paid: 'good', cancelled: 'neutral' };

export function StatusBadge({ status }: Pick<Invoice, 'status'>) {
  return <Badge tone={tones[status]}>{statusWords()[status]}</Badge>;
}
