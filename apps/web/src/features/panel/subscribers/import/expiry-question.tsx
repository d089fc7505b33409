import { t } from '@lingui/core/macro';
import type { ImportChoices } from '../../../../api/subscriber-import.ts';
import { Choice } from '../../../../ui/field.tsx';

interface ExpiryQuestionProps {
  answer: string | undefined;
  onChange: (changed: ImportChoices) => void;
}

/** Nothing is preselected, because only the person knows whether the file is newer than the last payment. */
export function ExpiryQuestion({ answer, onChange }: ExpiryQuestionProps) {
  const choices = [
    { value: 'true', label: t`Keep the longer expiries`, explanation: t`The file’s other values are stored.` },
    { value: 'false', label: t`Shorten them`, explanation: t`Their renewals since then are lost.` },
  ];
  return (
    <fieldset className="min-w-0">
      <legend className="mb-2 font-medium">
        {t`The file shortens some expiries. These subscribers may have paid since it was written.`}
      </legend>
      <div className="grid gap-2 sm:grid-cols-2">
        {choices.map(({ value, label, explanation }) => (
          <Choice
            key={value}
            name="keep_longer_expiries"
            label={label}
            explanation={explanation}
            checked={answer === value}
            onChange={() => {
              onChange({ keep_longer_expiries: value });
            }}
          />
        ))}
      </div>
    </fieldset>
  );
}
