import { t } from '@lingui/core/macro';
import { useId } from 'react';
import { figureNames, type Side } from './sides.ts';

/**
 * Shows one of the two servers on a narrow screen, where a table has no room: each figure with its label. `known` says
 * which figures are known of at least one of the two servers.
 */
export function SideList({ side, known }: { side: Side; known: readonly boolean[] }) {
  const id = useId();
  const { name, isHere, doing, figures } = side;
  return (
    <section aria-labelledby={id} className="rounded-lg border border-line bg-surface px-3.5 pt-4 pb-2 md:hidden">
      <h2 id={id} className="text-lg font-semibold break-words">
        <bdi>{name}</bdi>
      </h2>
      <p className="text-sm text-muted">
        {doing}
        {isHere ? <> · {t`you are here`}</> : null}
      </p>
      <dl className="mt-2 divide-y divide-line border-t border-line">
        {figureNames().map((label, index) =>
          known[index] === true ? (
            <div key={label} className="flex flex-wrap justify-between gap-x-4 py-2">
              <dt className="text-muted">{label}</dt>
              <dd className="min-w-0 break-words">
                {figures[index] ?? <span className="text-muted">{t`not known here`}</span>}
              </dd>
            </div>
          ) : null,
        )}
      </dl>
    </section>
  );
}
