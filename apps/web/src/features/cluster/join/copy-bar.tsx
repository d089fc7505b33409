import { t } from '@lingui/core/macro';
import type { JoinProgress } from '@proxpanel/contracts/health/status';
import { percentText, spanText } from '../../../ui/format.ts';
import { BareProgressBar } from '../../../ui/meter.tsx';
import { copiedText, rateText } from '../words.ts';

/**
 * Shows how much of main's database has arrived. The bar is visible during the whole script, so that the page does not move
 * when the copy begins.
 */
export function CopyBar({ join }: { join: JoinProgress }) {
  const { clone, phases } = join;
  const copy = phases.findLast(({ phase }) => phase === 'base_backup');
  const isCopied = copy?.state === 'completed';
  const percent = isCopied ? 100 : (clone?.percent ?? null);
  const [figure, note] = isCopied
    ? ['100 %', t`The data is here. PostgreSQL starts on it.`]
    : copy === undefined
      ? ['', t`Preparing`]
      : percent === null
        ? ['', t`PostgreSQL is estimating the size`]
        : [percentText(percent), clone === null ? '' : copiedText(clone)];
  return (
    <div>
      <p className="flex flex-wrap items-baseline justify-between gap-x-4">
        <span className="min-h-7">
          <span className="text-2xl font-semibold">{figure}</span> <span className="text-ink-2">{note}</span>
        </span>
        <span className="text-muted">{isCopied ? '' : speedText(clone)}</span>
      </p>
      <div className="mt-2 flex">
        <BareProgressBar label={t`Clone`} percent={percent} text={`${figure} ${note}`.trim()} />
      </div>
    </div>
  );
}

function speedText(clone: JoinProgress['clone']): string {
  if (clone === null || clone.bytes_per_s === null) return '';
  const speed = rateText(clone.bytes_per_s);
  return clone.left_s === null ? speed : t`${speed}, about ${{ duration: spanText(clone.left_s * 1_000) }} left`;
}
