/** The steps that a bulk action and an undo share: preview, confirmation, progress and result. */
import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { MouseEvent, ReactNode } from 'react';
import { shownFault } from '../../../../api/faults.ts';
import { useMassProgress, type MassChangeRun, type MassEndpoint } from '../../../../api/mass-change.ts';
import { notLoaded } from '../../../../api/not-loaded.ts';
import { isAdmin, useMe } from '../../../../api/session.ts';
import { useWrites } from '../../../../api/writes.ts';
import { Button, ReasonedButton } from '../../../../ui/button.tsx';
import { Dialog } from '../../../../ui/dialog.tsx';
import { FormFault } from '../../../../ui/form-fault.tsx';
import { countText } from '../../../../ui/format.ts';
import { NotLoaded } from '../../../../ui/loaded.tsx';
import { ProgressBar } from '../../../../ui/meter.tsx';
import { TimeZoneNote } from '../../../../ui/time-zone-note.tsx';
import { HeldNotice } from '../../held-notice.tsx';

interface MassDialogProps<Name extends MassEndpoint> {
  run: MassChangeRun<Name>;
  title: string;
  description: ReactNode;
  /** The text of the button that saves. */
  action: string;
  kind: 'primary' | 'danger';
  /** The previewed request would change nothing. */
  isEmpty: boolean;
  /** The fields that decide what is previewed. */
  form?: ReactNode;
  /** Set while the form still has to be sent. Its button then takes the place of the one that saves. */
  previewButton?: ReactNode;
  renderPreview: (reply: ReplyOf<Name>) => ReactNode;
  renderResult: (reply: ReplyOf<Name>) => ReactNode;
  onClose: () => void;
}

/** Each step's button appears where the last one was, so a double click would skip a step. */
function dropSecondClick(event: MouseEvent): void {
  if (event.detail < 2) return;
  event.preventDefault();
  event.stopPropagation();
}

export function MassDialog<Name extends MassEndpoint>(props: MassDialogProps<Name>) {
  const { run, title, description, onClose } = props;
  const { change } = run;
  const seesHeld = isAdmin(useMe().data);
  return (
    <Dialog
      wide
      title={title}
      description={description}
      closable={!change.isPending}
      onClose={onClose}
      footer={
        <div className="contents" onClickCapture={dropSecondClick}>
          {change.isSuccess ? (
            <Button autoFocus kind="primary" onClick={onClose}>{t`Close`}</Button>
          ) : (
            <Buttons {...props} />
          )}
        </div>
      }
    >
      {change.isSuccess ? props.renderResult(change.data) : change.isPending ? <Saving /> : <Review {...props} />}
      {change.isSuccess && seesHeld ? <HeldNotice /> : null}
    </Dialog>
  );
}

function Buttons<Name extends MassEndpoint>(props: MassDialogProps<Name>) {
  const {
    run: { preview, change },
    action,
    kind,
    isEmpty,
    previewButton,
    onClose,
  } = props;
  const writes = useWrites();
  const shown = preview.isPlaceholderData ? undefined : preview.data;
  const own = shown === undefined ? [t`There is no preview yet.`] : isEmpty ? [t`Nothing would change.`] : [];
  return (
    <>
      <Button disabled={change.isPending} onClick={onClose}>{t`Cancel`}</Button>
      {previewButton ?? (
        <ReasonedButton
          align="end"
          kind={kind}
          busy={change.isPending}
          reasons={[...writes.reasons, ...own]}
          onClick={() => {
            if (shown !== undefined) change.mutate(shown);
          }}
        >
          {action}
        </ReasonedButton>
      )}
    </>
  );
}

/** A failure comes first, because a long preview would push it out of sight. */
function Review<Name extends MassEndpoint>({ run, form, renderPreview }: MassDialogProps<Name>) {
  const { preview, change, isLocked } = run;
  return (
    <>
      <FormFault fault={change.variables === preview.data ? shownFault(change.error) : null} />
      {form}
      {isLocked ? (
        <p className="text-sm text-muted">{t`The choices stay as they are until it is known whether this was saved.`}</p>
      ) : null}
      {preview.isFetching ? <Progress waiting={t`Checking…`} /> : null}
      {preview.isError && !preview.isFetching ? <NotLoaded {...notLoaded(preview)} /> : null}
      {preview.data === undefined ? null : renderPreview(preview.data.reply)}
      {preview.data === undefined ? null : <TimeZoneNote />}
    </>
  );
}

function Saving() {
  return (
    <>
      <Progress waiting={t`Saving…`} />
      <p
        className="text-sm text-muted"
        role="status"
      >{t`All subscribers are saved together, or none. The work goes on if you leave this page.`}</p>
    </>
  );
}

function Progress({ waiting }: { waiting: string }) {
  const progress = useMassProgress();
  // An undo has no total while it reads the journal.
  if (progress === null || progress.total === 0)
    return <ProgressBar label={t`Progress`} percent={null} text={waiting} />;
  const done = countText(progress.done);
  const total = countText(progress.total);
  return (
    <ProgressBar
      label={t`Progress`}
      percent={Math.floor((100 * progress.done) / progress.total)}
      text={t`${done} of ${total}`}
    />
  );
}
