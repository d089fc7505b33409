import { t } from '@lingui/core/macro';
import type { ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import { Banner } from '../../../../ui/banner.tsx';
import { Fact } from '../../../../ui/card.tsx';
import { countText } from '../../../../ui/format.ts';
import { Changes } from './changes.tsx';
import { ErrorTable, PreviewTable } from './row-tables.tsx';
import { Warnings } from './warnings.tsx';
import { actionLabels } from './words.ts';

interface ReportProps {
  report: ImportReport;
  /** The question about shorter expiries is open. */
  needsAnswer: boolean;
}

/** What an import would do or has done: the answer first, then the counts and the rows. */
export function Report({ report, needsAnswer }: ReportProps) {
  const { outcome, counts } = report;
  if (outcome === 'question') return <p role="status">{t`Answer the question above to see the preview.`}</p>;
  return (
    <>
      <Outcome report={report} needsAnswer={needsAnswer} />
      {outcome === 'invalid' ? null : <Changes report={report} />}
      <dl className="grid grid-cols-3 gap-3 md:grid-cols-6">
        <Fact label={t`Rows`}>{countText(counts.rows)}</Fact>
        {(['added', 'updated', 'unchanged', 'skipped'] as const).map((action) => (
          <Fact key={action} label={actionLabels()[action]}>
            {countText(counts[action])}
          </Fact>
        ))}
        <Fact label={t`With errors`}>{countText(counts.invalid)}</Fact>
      </dl>
      <Warnings report={report} />
      {report.errors.some(({ suspicious }) => suspicious === true) ? (
        <p className="text-sm">{t`If the suspicious values are right, choose “Accept suspicious values” above.`}</p>
      ) : null}
      {outcome === 'invalid' ? <ErrorTable report={report} /> : null}
      {outcome === 'checked' ? <PreviewTable rows={report.preview} /> : null}
    </>
  );
}

function Outcome({ report: { outcome, counts }, needsAnswer }: ReportProps) {
  if (outcome === 'invalid') {
    return (
      <Banner tone="bad" role="alert">{t`Nothing was saved. Correct these rows, and choose the file again.`}</Banner>
    );
  }
  if (outcome === 'imported') return <Banner tone="good" role="alert">{t`The import is complete.`}</Banner>;
  return (
    <Banner tone="info" role="status">
      {needsAnswer ? t`First choose above whether to keep the longer expiries.` : previewText(counts)}
    </Banner>
  );
}

function previewText({ added, updated, gone = 0 }: ImportReport['counts']): string {
  if (added + updated > 0) return t`Ready to import. Nothing is saved yet.`;
  return gone > 0 ? t`Nothing to import.` : t`Nothing to import: these subscribers exist already.`;
}
