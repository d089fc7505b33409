import { t } from '@lingui/core/macro';
import type { NodeParity, ParityLine } from '@proxpanel/contracts/health/parity';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useState } from 'react';
import { Card } from '../../../ui/card.tsx';
import { Sign } from '../../../ui/sign.tsx';
import { saidText } from '../said.tsx';
import { listText, serverText } from '../words.ts';

const titles = (): Record<ParityLine['name'], string> => ({
  uploads: t`Uploads`,
  environment: t`Environment`,
  certificate: t`TLS certificate`,
  clock: t`Clock`,
  panel_version: t`Panel version`,
  postgres_version: t`PostgreSQL version`,
  backups: t`Backups`,
  hooks: t`Hooks`,
});

const states = (): Record<ParityLine['state'], string> => ({
  same: t`same`,
  differs: t`differs`,
  unknown: t`unknown`,
});

const signs = { same: 'good', differs: 'warn', unknown: 'unknown' } as const;

/**
 * Compares things that PostgreSQL does not replicate (docs/joining.md#what-postgresql-does-not-replicate). Shows one line if all are equal, else the
 * differences. A button shows every line.
 */
export function ParityCard({ status }: { status: ClusterStatus }) {
  const [isWhole, setWhole] = useState(false);
  const { parity, cluster } = status;
  if (cluster === null) return null;
  const names = new Map(status.nodes.map((node) => [node.id, node.display_name]));
  return (
    <Card
      title={t`Not replicated`}
      anchor="not-replicated"
      aside={
        <button
          type="button"
          aria-pressed={isWhole}
          className="min-h-(--touch) text-sm text-ink-2 underline-offset-2 hover:text-ink hover:underline"
          onClick={() => {
            setWhole(!isWhole);
          }}
        >
          {t`Details`}
        </button>
      }
    >
      <div className="flex flex-col gap-4">
        {parity.map((node) => (
          <NodeLines
            key={node.node_id}
            node={node}
            name={names.get(node.node_id) ?? serverText(node.node_id)}
            isWhole={isWhole}
          />
        ))}
      </div>
    </Card>
  );
}

function NodeLines({ node, name, isWhole }: { node: NodeParity; name: string; isWhole: boolean }) {
  const odd = node.lines.filter(({ state }) => isWhole || state !== 'same');
  const lines: readonly Shown[] = odd.length === 0 ? [allTheSame(node.lines)] : odd.map(shownOf);
  return (
    <div>
      <h3 className="mb-1.5 text-sm text-muted">{t`${name} compared with main`}</h3>
      <ul aria-label={t`${name} compared with main`} className="flex flex-col gap-1.5">
        {lines.map(({ title, state, sentence }) => (
          <li key={title} className="flex gap-2.5">
            <Sign state={signs[state]} word={states()[state]} />
            <span>
              <span className="font-medium">{title}.</span> {sentence}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

interface Shown {
  title: string;
  state: ParityLine['state'];
  sentence: string;
}

function shownOf(line: ParityLine): Shown {
  return { title: titles()[line.name], state: line.state, sentence: saidText(line) };
}

function allTheSame(lines: readonly ParityLine[]): Shown {
  const named = lines.map(({ name }, index) => {
    const title = titles()[name];
    return index === 0 ? title : title.replace(/^(?!TLS|PostgreSQL)./, (letter) => letter.toLowerCase());
  });
  return { title: t`Identical`, state: 'same', sentence: `${listText(named)}.` };
}
