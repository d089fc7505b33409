import { t } from '@lingui/core/macro';
import type { ImportQuestion, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import { useState } from 'react';
import { useImport, type ImportChoices } from '../../../../api/subscriber-import.ts';
import { useWrites } from '../../../../api/writes.ts';
import { Card } from '../../../../ui/card.tsx';
import { CheckField } from '../../../../ui/field.tsx';
import { Unsaved } from '../../../../ui/unsaved.tsx';
import { ColumnMapping } from './column-mapping.tsx';
import { ExpiryQuestion } from './expiry-question.tsx';
import { FileCard } from './file-card.tsx';
import { Question } from './question.tsx';
import { ResultCard } from './result-card.tsx';

/** What the checks have found out about a file. Answered questions stay, so that a wrong answer can be changed. */
interface Layout {
  columns: ImportReport['columns'];
  questions: Readonly<Record<string, ImportQuestion>>;
  /** Never true with an older main, which would refuse the option. */
  hasSuspicious: boolean;
  hasUncheckedExpiries: boolean;
  /** Something was changed since the file's export. */
  hasNewer: boolean;
  canJoinNotes: boolean;
}

/** Each choice checks the whole file again, in a dry run. Only the button Import saves. */
export function SubscriberImport() {
  const { reasons } = useWrites();
  const [layout, setLayout] = useState<Layout | null>(null);
  const [choices, setChoices] = useState<ImportChoices>({});
  const { request, progress } = useImport(({ columns, question, counts, changes }) => {
    const asked = question === null ? {} : { [question.option]: question };
    setLayout((known) => ({
      columns,
      questions: { ...known?.questions, ...asked },
      hasSuspicious: (counts.suspicious ?? 0) > 0,
      hasUncheckedExpiries: (counts.shortened_unchecked ?? 0) > 0,
      hasNewer: (counts.newer_kept ?? 0) + (counts.gone ?? 0) > 0,
      canJoinNotes: changes !== undefined,
    }));
  });
  const file = request.variables?.file ?? null;
  const isImporting = request.isPending && !request.variables.isDryRun;
  const check = (checked: File, chosen: ImportChoices): void => {
    setChoices(chosen);
    request.mutate({ file: checked, choices: chosen, isDryRun: true });
  };
  return (
    <div className="flex flex-col gap-5">
      <FileCard
        file={file}
        reasons={reasons}
        disabled={isImporting}
        onChoose={(chosen) => {
          setLayout(null);
          check(chosen, {});
        }}
      />
      {file === null || layout === null || request.data?.outcome === 'imported' ? null : (
        <ChoicesCard
          {...layout}
          choices={choices}
          disabled={isImporting}
          onChange={(changed) => {
            check(file, { ...choices, ...changed });
          }}
        />
      )}
      {file === null ? null : (
        <ResultCard
          request={request}
          progress={progress}
          needsAnswer={layout?.hasUncheckedExpiries === true && choices.keep_longer_expiries === undefined}
          onCheck={() => {
            check(file, choices);
          }}
          onImport={() => {
            request.mutate({ file, choices: asPreviewed(choices, request.data), isDryRun: false });
          }}
        />
      )}
      {Object.keys(choices).length === 0 || request.data?.outcome === 'imported' ? null : <Unsaved />}
    </div>
  );
}

/** If the preview has shortened no expiry, the import must not take back a renewal that was made after it. */
function asPreviewed(choices: ImportChoices, preview: ImportReport | undefined): ImportChoices {
  return preview?.counts.shortened === 0 ? { ...choices, keep_longer_expiries: 'true' } : choices;
}

interface ChoicesCardProps extends Layout {
  choices: ImportChoices;
  disabled: boolean;
  onChange: (changed: ImportChoices) => void;
}

function ChoicesCard(props: ChoicesCardProps) {
  const {
    columns,
    questions,
    hasSuspicious,
    hasUncheckedExpiries,
    hasNewer,
    canJoinNotes,
    choices,
    disabled,
    onChange,
  } = props;
  const isAccepted = choices.accept_suspicious === 'true';
  return (
    <Card title={t`Columns and options`}>
      <fieldset disabled={disabled} className="flex min-w-0 flex-col gap-4">
        {Object.values(questions).map((question) => (
          <Question key={question.option} question={question} answer={choices[question.option]} onChange={onChange} />
        ))}
        {columns.length === 0 ? null : (
          <ColumnMapping columns={columns} choices={choices} canJoinNotes={canJoinNotes} onChange={onChange} />
        )}
        <CheckField
          label={t`Update existing subscribers`}
          hint={t`The file’s values replace theirs. An empty cell clears a value, except Password and Active.`}
          checked={choices.update === 'true'}
          onChange={(event) => {
            onChange({ update: String(event.currentTarget.checked) });
          }}
        />
        {hasNewer || choices.ignore_exported_at !== undefined ? (
          <CheckField
            label={t`Overwrite changes made since the export`}
            hint={t`Subscribers who were deleted or renamed since are added again.`}
            checked={choices.ignore_exported_at === 'true'}
            onChange={(event) => {
              onChange({ ignore_exported_at: String(event.currentTarget.checked) });
            }}
          />
        ) : null}
        {hasSuspicious || choices.accept_suspicious !== undefined ? (
          <CheckField
            label={t`Accept suspicious values`}
            hint={t`They are stored as they are written in the file.`}
            checked={isAccepted}
            onChange={(event) => {
              onChange({ accept_suspicious: String(event.currentTarget.checked) });
            }}
          />
        ) : null}
        {hasUncheckedExpiries || choices.keep_longer_expiries !== undefined ? (
          <ExpiryQuestion answer={choices.keep_longer_expiries} onChange={onChange} />
        ) : null}
      </fieldset>
    </Card>
  );
}
