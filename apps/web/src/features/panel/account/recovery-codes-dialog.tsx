import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { Button } from '../../../ui/button.tsx';
import { CopyButton } from '../../../ui/copy.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { CheckField } from '../../../ui/field.tsx';
import { Unsaved } from '../../../ui/unsaved.tsx';

/** Shows the recovery codes once. The person must tick "I have saved them" before the dialog can be closed. */
export function RecoveryCodesDialog({ codes, onClose }: { codes: readonly string[]; onClose: () => void }) {
  const [saved, setSaved] = useState(false);
  return (
    <Dialog
      title={t`Save these recovery codes now`}
      description={t`Without your phone, each of them signs you in once. They are shown this once. Keep them where you keep passwords.`}
      closable={saved}
      focusSelf
      onClose={onClose}
      footer={
        <Button kind="primary" disabled={!saved} onClick={onClose}>
          {t`Close`}
        </Button>
      }
    >
      <ul aria-label={t`Recovery codes`} dir="ltr" className="grid gap-x-6 gap-y-1 font-mono text-sm sm:grid-cols-2">
        {codes.map((code) => (
          <li key={code}>{code}</li>
        ))}
      </ul>
      <div>
        <CopyButton named text={codes.join('\n')} what={t`the recovery codes`} />
      </div>
      <CheckField
        label={t`I have saved them`}
        checked={saved}
        onChange={(event) => {
          setSaved(event.currentTarget.checked);
        }}
      />
      {saved ? null : <Unsaved isSecret />}
    </Dialog>
  );
}
