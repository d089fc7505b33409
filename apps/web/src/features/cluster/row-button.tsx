import { t } from '@lingui/core/macro';
import { useStatus } from '../../api/cluster-status.ts';
import { blockedBy } from '../../api/reasons.ts';
import { useOpenDialog, type ClusterDialog, type SettingChoice } from '../../stores/cluster-address.ts';
import { ReasonedButton } from '../../ui/button.tsx';
import { WriteButton } from '../../ui/write-button.tsx';

interface RowButtonProps {
  /** A dialog, or the choice that the settings dialog confirms. */
  opens: ClusterDialog | SettingChoice;
  reasons: readonly string[];
  children?: string;
}

/** The button of a setting's row. A reason that locks all settings is only a tooltip, because the page says it once. */
export function RowButton({ opens, reasons, children }: RowButtonProps) {
  const open = useOpenDialog();
  const dialog: ClusterDialog = typeof opens === 'string' ? { kind: 'settings', to: opens } : opens;
  const common = useStatus(({ actions }) => blockedBy(actions.change_settings));
  const props = { compact: true, reasons, onClick: () => open(dialog), children: children ?? t`Change…` };
  return reasons.every((reason) => common.includes(reason)) ? (
    <WriteButton {...props} />
  ) : (
    <ReasonedButton align="end" {...props} />
  );
}

export const switchLabel = (isOn: boolean): string => (isOn ? t`Switch off…` : t`Switch on…`);
