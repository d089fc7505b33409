import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';

type Choice = Pick<StatusNode, 'id' | 'display_name'>;

interface SecondaryChoiceProps {
  secondaries: readonly Choice[];
  chosen: Choice;
  onChoose: (nodeId: number) => void;
}

/** Chooses the secondary whose figures are shown. With a single one, there is nothing to choose. */
export function SecondaryChoice({ secondaries, chosen, onChoose }: SecondaryChoiceProps) {
  if (secondaries.length < 2) return null;
  return (
    <div role="group" aria-label={t`Metrics of`} className="flex flex-wrap items-center gap-1">
      <span aria-hidden="true" className="me-1 text-sm text-muted">
        {t`Metrics of`}
      </span>
      {secondaries.map(({ id, display_name: name }) => (
        <button
          key={id}
          type="button"
          aria-pressed={id === chosen.id}
          className="min-h-(--touch) rounded-md px-2.5 py-1 font-medium text-muted hover:text-ink print:not-aria-pressed:hidden aria-pressed:bg-sunken aria-pressed:text-ink"
          onClick={() => {
            onChoose(id);
          }}
        >
          <bdi>{name}</bdi>
        </button>
      ))}
    </div>
  );
}
