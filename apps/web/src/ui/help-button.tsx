import { t } from '@lingui/core/macro';
import { Info } from 'lucide-react';

interface HelpButtonProps {
  /** The id of the label that the help explains. */
  labelId: string;
  helpId: string;
  isOpen: boolean;
  onChange: (isOpen: boolean) => void;
}

/** Shows or hides the explanation of a setting. The negative margin keeps its touch area from making the line taller. */
export function HelpButton({ labelId, helpId, isOpen, onChange }: HelpButtonProps) {
  return (
    <button
      type="button"
      aria-label={t`Help`}
      aria-describedby={labelId}
      aria-controls={helpId}
      aria-expanded={isOpen}
      onClick={() => {
        onChange(!isOpen);
      }}
      className="-my-3 inline-flex size-(--control-compact) shrink-0 items-center justify-center rounded-md text-muted hover:text-ink aria-expanded:text-ink print:hidden"
    >
      <Info aria-hidden="true" className="size-3.5" />
    </button>
  );
}
