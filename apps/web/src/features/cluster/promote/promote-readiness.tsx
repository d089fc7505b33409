import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ClusterStatus, Indicator, Obstacle } from '@proxpanel/contracts/health/status';
import { checksFor } from '../../../api/members.ts';
import { firmReasons } from '../../../api/reasons.ts';
import { CLUSTER_TAB, dialogPaths } from '../../../stores/cluster-address.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Ago } from '../../../ui/server-time.tsx';
import { Sign } from '../../../ui/sign.tsx';
import { saidText, sentenceIn } from '../said.tsx';
import { goodCheckText } from '../words.ts';

interface Line extends Obstacle {
  state: 'bad' | 'warn' | 'unknown' | 'good';
}

const words = (): Record<Line['state'], string> => ({
  bad: t`stops it`,
  warn: t`warning`,
  unknown: t`unknown`,
  good: t`ok`,
});

interface ReadinessProps {
  status: ClusterStatus;
  /** True if the server does not answer. Then a check that was good may be bad now. */
  isStale: boolean;
}

/** Shows first what prevents the change, then the warnings, then the checks. Each poll updates the list. */
export function PromoteReadiness({ status, isStale }: ReadinessProps) {
  const lines = linesOf(status).map((line) => (isStale && line.state === 'good' ? lastKnown(line) : line));
  const isUnclear = lines.some(({ state }) => state === 'warn') && !isMainLost(status);
  return (
    <section aria-labelledby="readiness" className="flex flex-col gap-2">
      <div className="flex items-baseline justify-between gap-2">
        <h3 id="readiness" className="font-semibold">
          {t`Readiness`}
        </h3>
        <p className="text-xs text-muted">
          <Trans>
            asked <Ago at={status.as_of} />
          </Trans>
        </p>
      </div>
      <ul aria-label={t`Readiness`} className="flex flex-col gap-1.5">
        {lines.map(({ code, state, sentence, fix }) => (
          <li key={`${code} ${sentence}`} className="flex items-start gap-2">
            <Sign state={state} word={words()[state]} />
            <div className="min-w-0">
              <p className={state === 'good' ? 'text-ink-2' : ''}>{sentence}</p>
              {fix === undefined ? null : <p className="text-sm text-muted">{fix}</p>}
            </div>
          </li>
        ))}
      </ul>
      <BetterServer status={status} />
      {isUnclear ? <p className="font-medium text-warn">{t`Do not fail over until you understand why.`}</p> : null}
    </section>
  );
}

/** Leads to the secondary that has more of main's writes, and there to the same drawer. */
function BetterServer({ status: { nodes, promote } }: { status: ClusterStatus }) {
  const better = nodes.find(({ id }) => id === promote.instead_node_id);
  if (better === undefined) return null;
  return (
    <a
      href={`${better.api_url}${CLUSTER_TAB}/${dialogPaths.promote}`}
      className={`self-start ${buttonClass('primary')}`}
    >
      {t`Open ${{ name: better.display_name }}`}
    </a>
  );
}

function lastKnown(line: Line): Line {
  return { ...line, state: 'unknown' };
}

/** If main is lost, bad checks are expected, and no reason to wait (docs/guide/main-is-lost.md). */
function isMainLost({ promote, failover }: ClusterStatus): boolean {
  return (promote.mode === 'emergency' && promote.confirm_name === null) || typeof failover?.countdown_ms === 'number';
}

function linesOf(status: ClusterStatus): Line[] {
  const { promote } = status;
  const own = checksFor(promote.node_id, status);
  // In an emergency, main cannot help with the checks. So show only the checks that a secondary can do alone.
  const shown = promote.mode === 'emergency' ? own.filter(({ name, ok }) => ok === true && knownAlone.has(name)) : own;
  return [
    ...firmReasons(promote).map((reason) => obstacleLine(reason, 'bad')),
    // Leave out warnings about a loss: the loss forecast below shows it.
    ...promote.warnings.filter(({ code }) => !code.startsWith('loss_')).map((warning) => obstacleLine(warning, 'warn')),
    ...shown
      .map((check): Line => {
        const { name, ok } = check;
        if (ok === true) return { code: name, state: 'good', sentence: goodCheckText(name) };
        return { code: name, state: ok === null ? 'unknown' : 'warn', sentence: saidText(check) };
      })
      .sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state)),
  ];
}

function obstacleLine(obstacle: Obstacle, state: Line['state']): Line {
  const { code, fix } = obstacle;
  const line = { code, state, sentence: saidText(obstacle) };
  return fix === undefined ? line : { ...line, fix: saidText(sentenceIn(obstacle, 'fix')) };
}

/** The checks that a secondary can do without main. */
const knownAlone: ReadonlySet<Indicator['name']> = new Set<Indicator['name']>(['in_recovery', 'versions_equal']);

const order: readonly Line['state'][] = ['bad', 'warn', 'unknown', 'good'];
