import { t } from '@lingui/core/macro';
import { useId, useState, type ReactNode, type SubmitEvent } from 'react';
import { Banner } from './banner.tsx';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';
import { FormFault, type ShownFault } from './form-fault.tsx';
import { Unsaved } from './unsaved.tsx';
import { WriteButton } from './write-button.tsx';

/** A typed value that was lost when the newer row was loaded. `now` is the value in the newer row. */
export interface Replaced {
  label: string;
  typed: string;
  now: string;
}

interface FormDialogProps {
  title: string;
  description: ReactNode;
  /** Text of the button that sends the form. */
  action: string;
  busy: boolean;
  /** Why the form cannot be sent now. Empty: it can. */
  reasons: readonly string[];
  fault: ShownFault | null;
  /**
   * Set if another person has changed the row since the form was opened: the server's message, and a function that loads the
   * newer row.
   */
  conflict?: { sentence: string; isLoading: boolean; loadNewer: () => void } | null;
  /** Set after the newer row was loaded: the typed values that it replaced. */
  replaced?: readonly Replaced[] | null;
  /** False: the fields have their first values again, so closing loses nothing. */
  isDirty?: boolean;
  wide?: boolean;
  onSubmit: (event: SubmitEvent<HTMLFormElement>) => void;
  onClose: () => void;
  children: ReactNode;
}

/** A form in a dialog. Errors from the server appear above the buttons. */
export function FormDialog(props: FormDialogProps) {
  const { title, description, action, busy, reasons, fault, conflict = null, replaced = null, wide = false } = props;
  const id = useId();
  const [hasInput, setHasInput] = useState(false);
  return (
    <Dialog
      title={title}
      description={description}
      wide={wide}
      onClose={props.onClose}
      footer={
        <>
          <Button onClick={props.onClose}>{t`Cancel`}</Button>
          <WriteButton type="submit" form={id} kind="primary" busy={busy} reasons={reasons}>
            {action}
          </WriteButton>
        </>
      }
    >
      {replaced === null ? null : <ReplacedNotice replaced={replaced} />}
      <form
        id={id}
        noValidate
        className="flex flex-col gap-4"
        onInput={() => setHasInput(true)}
        onSubmit={props.onSubmit}
      >
        {props.children}
      </form>
      {conflict === null ? null : (
        <Banner tone="warn" role="alert">
          <p>{conflict.sentence}</p>
          <p>{t`The newer one replaces what you have typed here; you are then shown what that was.`}</p>
          <div>
            <Button busy={conflict.isLoading} onClick={conflict.loadNewer}>
              {t`Load the newer one`}
            </Button>
          </div>
        </Banner>
      )}
      <FormFault fault={fault} />
      {hasInput && props.isDirty !== false ? <Unsaved /> : null}
    </Dialog>
  );
}

function ReplacedNotice({ replaced }: { replaced: readonly Replaced[] }) {
  return (
    <Banner tone="info" role="status">
      <p>
        {replaced.length === 0
          ? t`This is the newer one. It has all that you had typed.`
          : t`This is the newer one. You had typed:`}
      </p>
      {replaced.length === 0 ? null : (
        <ul className="list-disc ps-5">
          {replaced.map(({ label, typed, now }) => (
            <li key={label} className="break-words">
              {t`${label}: “${typed}”, now “${now}”`}
            </li>
          ))}
        </ul>
      )}
    </Banner>
  );
}
