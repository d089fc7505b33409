import { t } from '@lingui/core/macro';
import { useState, type ReactNode } from 'react';
import { leftToRight } from '../stores/language.ts';
import { Banner } from './banner.tsx';
import { Button } from './button.tsx';
import { CopyButton } from './copy.tsx';
import { Dialog } from './dialog.tsx';
import { CheckField, SecretField } from './field.tsx';
import { Unsaved } from './unsaved.tsx';

interface SecretDialogProps {
  secret: string;
  /** A short text by which the secret can be recognised later. null: none. */
  fingerprint: string | null;
  sentence: string;
  onClose: () => void;
  children?: ReactNode;
}

/** Shows a secret once. The person must tick "I have saved it" before it can be closed (docs/joining.md#configure-main). */
export function SecretDialog({ secret, fingerprint, sentence, onClose, children }: SecretDialogProps) {
  const [saved, setSaved] = useState(false);
  return (
    <Dialog
      title={t`Save this secret now`}
      description={sentence}
      closable={saved}
      wide
      focusSelf
      onClose={onClose}
      footer={
        <Button kind="primary" disabled={!saved} onClick={onClose} aria-describedby="secret-not-saved">
          {t`Close`}
        </Button>
      }
    >
      <SecretField
        label={t`Cluster Secret`}
        value={secret}
        hint={
          fingerprint === null
            ? undefined
            : t`Fingerprint ${{ fingerprint: leftToRight(fingerprint) }}. The page shows it later too, but never the secret.`
        }
        readOnly
        beside={<CopyButton text={secret} what={t`the cluster secret`} />}
      />
      <Banner tone="warn">
        <p>{t`It is shown this once and cannot be read again. Keep it where you keep passwords.`}</p>
      </Banner>
      <CheckField
        label={t`I have saved it`}
        checked={saved}
        onChange={(event) => {
          setSaved(event.currentTarget.checked);
        }}
      />
      <p id="secret-not-saved" className="text-sm text-muted">
        {saved ? t`You can close this now.` : t`Close is possible once the box is ticked.`}
      </p>
      {children}
      {saved ? null : <Unsaved isSecret />}
    </Dialog>
  );
}
