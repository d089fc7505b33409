import { t } from '@lingui/core/macro';
import type { Upload, UploadKind } from '@proxpanel/contracts/panel/uploads';
import { useId, useRef, useState } from 'react';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { imageAddress, useImage, usePutUpload } from '../../../api/uploads.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { leftToRight } from '../../../stores/language.ts';
import { Failure } from '../../../ui/banner.tsx';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { bytesText, dateTimeText } from '../../../ui/format.ts';
import { RemoveDialog } from '../../../ui/remove-dialog.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { Logo } from '../../../ui/logo.tsx';
import { acceptedTypes, limitsText, previewOf, refusalOf } from './image-file.ts';

interface ImageCardProps {
  kind: UploadKind;
  title: string;
  explanation: string;
}

interface Chosen {
  file: File;
  preview: string;
}

const IMAGE_CLASS = 'max-h-40 max-w-full border border-line';

/** Shows one image. An admin can upload another one, after a preview, or remove it. */
export function ImageCard({ kind, title, explanation }: ImageCardProps) {
  const [chosen, setChosen] = useState<Chosen | null>(null);
  const [isRemoving, setIsRemoving] = useState(false);
  const { reasons } = useWrites();
  const image = useImage(kind);
  const put = usePutUpload(() => {
    toast.success(t`${title}: the new image is shown from now on.`);
    setChosen(null);
  });
  return (
    <Card title={title}>
      <div className="flex flex-col gap-4">
        <p className="text-muted">{explanation}</p>
        <Present image={image} title={title} />
        <FileChoice
          label={t`Choose an image for ${{ name: title.toLowerCase() }}`}
          isShut={reasons.length > 0}
          onChoose={(next) => {
            put.reset();
            setChosen(next);
          }}
        />
        {chosen === null ? null : <Preview chosen={chosen} />}
        <FormFault fault={shownFault(put.error)} />
        <div className="flex flex-wrap gap-2">
          <WriteButton
            kind="primary"
            busy={put.isPending}
            reasons={chosen === null ? [...reasons, t`Choose an image first.`] : reasons}
            onClick={() => {
              if (chosen !== null) put.mutate({ kind, file: chosen.file });
            }}
          >
            {t`Upload`} <span className="sr-only">{title}</span>
          </WriteButton>
          {chosen === null ? null : (
            <Button
              onClick={() => {
                setChosen(null);
              }}
            >
              {t`Put it away`}
            </Button>
          )}
          {image === null ? null : (
            <WriteButton
              reasons={reasons}
              onClick={() => {
                setIsRemoving(true);
              }}
            >
              {t`Remove`} <span className="sr-only">{title}</span>
            </WriteButton>
          )}
        </div>
      </div>
      {isRemoving ? (
        <RemoveImage
          kind={kind}
          title={title}
          onClose={() => {
            setIsRemoving(false);
          }}
        />
      ) : null}
    </Card>
  );
}

function Present({ image, title }: { image: Upload | null; title: string }) {
  if (image === null) return <p>{t`There is none.`}</p>;
  return (
    <figure className="flex flex-col items-start gap-1">
      <Logo src={imageAddress(image)} alt={t`${title} as it is now`} className={IMAGE_CLASS} />
      <figcaption className="text-sm text-muted">
        {t`${{ size: bytesText(image.size_bytes) }}, uploaded ${{ time: dateTimeText(image.uploaded_at) }}`}
      </figcaption>
    </figure>
  );
}

function Preview({ chosen: { file, preview } }: { chosen: Chosen }) {
  return (
    <figure className="flex flex-col items-start gap-1">
      <Logo src={preview} alt={t`Preview of ${{ name: leftToRight(file.name) }}`} className={IMAGE_CLASS} />
      <figcaption className="text-sm break-all text-muted">
        {t`${{ name: leftToRight(file.name) }}, ${{ size: bytesText(file.size) }}; not uploaded yet`}
      </figcaption>
    </figure>
  );
}

interface FileChoiceProps {
  label: string;
  /** True: this server takes no changes now. */
  isShut: boolean;
  onChoose: (chosen: Chosen | null) => void;
}

function FileChoice({ label, isShut, onChoose }: FileChoiceProps) {
  const id = useId();
  const [refusal, setRefusal] = useState<string | null>(null);
  const newest = useRef<File | null>(null);
  const choose = async (file: File | null): Promise<void> => {
    newest.current = file;
    onChoose(null);
    setRefusal(file === null ? null : refusalOf(file));
    if (file === null || refusalOf(file) !== null) return;
    const preview = await previewOf(file);
    // The person may have chosen another file while this preview was loading.
    if (newest.current === file) onChoose({ file, preview });
  };
  return (
    <div className="flex flex-col gap-1">
      {/* The browser writes "Choose file" in its own language. So it is hidden, and its label looks like a button. */}
      <input
        id={id}
        type="file"
        accept={acceptedTypes}
        disabled={isShut}
        aria-describedby={`${id}-hint`}
        aria-invalid={refusal === null ? undefined : true}
        className="peer sr-only"
        onChange={(event) => {
          const input = event.currentTarget;
          choose(input.files?.[0] ?? null).catch((error: unknown) => {
            setRefusal(error instanceof Error ? error.message : String(error));
          });
          // Otherwise the browser would ignore the same file when it is chosen again.
          input.value = '';
        }}
      />
      <label
        htmlFor={id}
        className={`${buttonClass('plain')} self-start peer-focus-visible:outline-2 peer-disabled:cursor-not-allowed peer-disabled:bg-sunken peer-disabled:text-muted`}
      >
        {label}
      </label>
      <p id={`${id}-hint`} className="text-sm text-muted">
        {limitsText()}
      </p>
      {refusal === null ? null : <Failure sentence={refusal} />}
    </div>
  );
}

function RemoveImage({ kind, title, onClose }: { kind: UploadKind; title: string; onClose: () => void }) {
  const { reasons } = useWrites();
  const remove = useApiAction('removeUpload', () => {
    toast.success(t`${title}: the image is removed.`);
    onClose();
  });
  return (
    <RemoveDialog
      what={title.toLowerCase()}
      description={t`The panel then shows no image there.`}
      busy={remove.isPending}
      reasons={reasons}
      fault={shownFault(remove.error)}
      onRemove={() => {
        remove.mutate({ params: { kind } });
      }}
      onClose={onClose}
    />
  );
}
