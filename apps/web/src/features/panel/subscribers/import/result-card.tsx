import { t } from '@lingui/core/macro';
import type { ImportProgress } from '@proxpanel/contracts/panel/subscriber-import';
import { Link } from 'react-router';
import { shownFault } from '../../../../api/faults.ts';
import type { useImport } from '../../../../api/subscriber-import.ts';
import { useWrites } from '../../../../api/writes.ts';
import { Button, buttonClass } from '../../../../ui/button.tsx';
import { Card } from '../../../../ui/card.tsx';
import { FormFault } from '../../../../ui/form-fault.tsx';
import { countText } from '../../../../ui/format.ts';
import { ProgressBar } from '../../../../ui/meter.tsx';
import { WriteButton } from '../../../../ui/write-button.tsx';
import { Report } from './report.tsx';

interface ResultCardProps extends ReturnType<typeof useImport> {
  /** The question about shorter expiries is open. */
  needsAnswer: boolean;
  onCheck: () => void;
  onImport: () => void;
}

/** Shows the newest request, so that Import is offered only with the preview of the present choices. */
export function ResultCard(props: ResultCardProps) {
  const { request, progress, needsAnswer, onCheck } = props;
  const isImport = request.variables?.isDryRun === false;
  return (
    <Card title={isImport ? t`Import` : t`Preview`} aside={request.isPending ? null : <NextStep {...props} />}>
      <div className="flex flex-col gap-4">
        {request.isPending ? <Progress progress={progress} /> : null}
        {request.isPending && isImport ? (
          <div className="flex flex-wrap items-center gap-3">
            {/* The commit may win the race, so a new check says what is stored. */}
            <Button onClick={onCheck}>{t`Cancel`}</Button>
            <p className="text-sm text-muted">{t`Leaving this page cancels the import.`}</p>
          </div>
        ) : null}
        <FormFault fault={shownFault(request.error)} />
        {request.isError && isImport ? <p>{t`Either all rows were saved or none. Check again to see which.`}</p> : null}
        {request.isSuccess ? <Report report={request.data} needsAnswer={needsAnswer} /> : null}
      </div>
    </Card>
  );
}

function NextStep({ request: { data: report }, needsAnswer, onCheck, onImport }: ResultCardProps) {
  const { reasons } = useWrites();
  if (report === undefined || report.outcome === 'invalid') return <Button onClick={onCheck}>{t`Check again`}</Button>;
  if (report.outcome === 'imported')
    return <Link className={buttonClass('primary')} to="/subscribers">{t`Show subscribers`}</Link>;
  if (report.outcome === 'question' || report.counts.added + report.counts.updated === 0) return null;
  const open = needsAnswer ? [t`First choose above whether to keep the longer expiries.`] : [];
  return <WriteButton kind="primary" reasons={[...reasons, ...open]} onClick={onImport}>{t`Import`}</WriteButton>;
}

function Progress({ progress }: { progress: ImportProgress | null }) {
  if (progress === null)
    return <ProgressBar label={t`Progress`} percent={null} text={t`Sending and reading the file…`} />;
  const done = countText(progress.done);
  const total = countText(progress.total);
  return (
    <ProgressBar
      label={t`Progress`}
      percent={Math.floor((100 * progress.done) / Math.max(1, progress.total))}
      text={progress.phase === 'saving' ? t`Saving: ${done} of ${total}` : t`Checking: ${done} of ${total}`}
    />
  );
}
