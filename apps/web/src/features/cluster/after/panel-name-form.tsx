import { t } from '@lingui/core/macro';
import { useState } from 'react';
import { useNamePanel } from '../../../api/checklist.ts';
import { sentenceOf } from '../../../api/errors.ts';
import { isRecoveryPage } from '../../../stores/cluster-address.ts';
import { Button } from '../../../ui/button.tsx';
import { TextField } from '../../../ui/field.tsx';
import { Unsaved } from '../../../ui/unsaved.tsx';

interface PanelNameFormProps {
  promotionId: string;
  /** null: nobody has typed it yet. */
  name: string | null;
}

/** Asks for the host name with which people open the panel. The server then checks to which address the name leads. */
export function PanelNameForm({ promotionId, name }: PanelNameFormProps) {
  const save = useNamePanel(promotionId);
  const [isOpen, setIsOpen] = useState(name === null);
  const [hasInput, setHasInput] = useState(false);
  if (!isOpen) {
    return (
      <Button
        compact
        kind="quiet"
        className="-ms-2.5"
        onClick={() => {
          setIsOpen(true);
        }}
      >
        {t`Change the name…`}
      </Button>
    );
  }
  return (
    <form
      noValidate
      className="mt-2 flex max-w-md items-end gap-2 text-ink print:hidden"
      onInput={() => setHasInput(true)}
      onSubmit={(event) => {
        event.preventDefault();
        const typed = new FormData(event.currentTarget).get('name');
        save.mutate(
          { name: typeof typed === 'string' ? typed : '' },
          {
            onSuccess: () => {
              setIsOpen(false);
              setHasInput(false);
            },
          },
        );
      }}
    >
      <div className="min-w-0 flex-1">
        {/* The page renders again with each poll. The field itself keeps its text, so it stays however it came there. */}
        <TextField
          name="name"
          label={t`Name of the panel`}
          placeholder="panel.example.net"
          dir="ltr"
          defaultValue={name ?? nameInAddress()}
          error={save.isError ? sentenceOf(save.error) : undefined}
        />
      </div>
      <Button type="submit" busy={save.isPending} className={save.isError ? 'self-center' : ''}>
        {t`Look it up`}
      </Button>
      {hasInput ? <Unsaved staysAt={isRecoveryPage} /> : null}
    </form>
  );
}

/**
 * Returns the host name with which this person has opened the panel. Returns '' if it is an IP address or a local name,
 * because other people cannot use that.
 */
function nameInAddress(): string {
  const { hostname } = window.location;
  return /^[\d.]+$|:|^localhost$/.test(hostname) || !hostname.includes('.') ? '' : hostname;
}
