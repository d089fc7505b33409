import { t } from '@lingui/core/macro';

export function OverlapNote() {
  return (
    <p className="text-sm text-muted">{t`Where rules overlap, the shorter one applies. Of two equally long ones, the older one applies.`}</p>
  );
}
