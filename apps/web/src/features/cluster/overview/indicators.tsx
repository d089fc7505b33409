import { t } from '@lingui/core/macro';
import type { ClusterStatus, Indicator } from '@proxpanel/contracts/health/status';
import { useStatus } from '../../../api/cluster-status.ts';
import { checksFor } from '../../../api/members.ts';
import { FoldedCard } from '../../../ui/folded-card.tsx';
import { CheckSign } from '../../../ui/sign.tsx';
import { readinessChecks } from '../readiness-checks.ts';
import { saidText } from '../said.tsx';
import { knownSecondaries } from './node-words.ts';

function indicatorText({ name, ok }: Indicator): string {
  const words: Record<Indicator['name'], readonly [good: string, bad: string, unknown: string]> = {
    main_heartbeat: [t`Main heartbeat`, t`Main not heard`, t`Main heartbeat`],
    secondary_heartbeat: [t`Secondary heartbeat`, t`Secondary not heard`, t`Secondary heartbeat`],
    replication_lag: [t`Low lag`, t`High lag`, t`Lag`],
    slot_active: [t`Slot active`, t`Slot inactive`, t`Slot`],
    in_recovery: [t`In recovery`, t`Not in recovery`, t`Recovery mode`],
    versions_equal: [t`Same version`, t`Versions differ`, t`Versions`],
  };
  const [good, bad, unknown] = words[name];
  if (ok === null) return unknown;
  return ok ? good : bad;
}

function selfTestOf({ readiness = [] }: ClusterStatus, nodeId: number) {
  return readiness.filter(({ node_id: id }) => id === nodeId).flatMap(readinessChecks);
}

function rowsOf(status: ClusterStatus) {
  return knownSecondaries(status)
    .map(({ id, display_name: name }) => ({
      id,
      name,
      indicators: checksFor(id, status).map((check) => ({ key: check.name, ok: check.ok, text: indicatorText(check) })),
    }))
    .filter(({ indicators }) => indicators.length > 0);
}

/** One row of six indicators for each secondary. A click shows their values, and the secondary's self-test. */
export function Indicators() {
  const rows = useStatus(rowsOf);
  const isNamed = rows.length > 1;
  return rows.map(({ id, name, indicators }) => (
    <FoldedCard
      key={id}
      label={isNamed ? t`Indicators of ${name}` : t`Indicators`}
      summary={
        <span className="grid grid-cols-2 gap-x-3 gap-y-1.5 text-sm sm:grid-cols-3 xl:grid-cols-[1fr_1.3fr_0.8fr_1fr_1fr_1fr]">
          {isNamed ? <bdi className="col-span-full font-medium">{name}</bdi> : null}
          {indicators.map(({ key, ok, text }) => (
            <span key={key} className={`flex items-start gap-1.5 ${ok === null ? 'text-muted' : ''}`}>
              <CheckSign ok={ok} />
              {text}{' '}
            </span>
          ))}
        </span>
      }
    >
      <Values nodeId={id} />
    </FoldedCard>
  ));
}

function Values({ nodeId }: { nodeId: number }) {
  const checks = useStatus((status) => [
    ...checksFor(nodeId, status).map((check) => ({ key: check.name, ok: check.ok, text: saidText(check) })),
    ...selfTestOf(status, nodeId),
  ]);
  return (
    <ul aria-label={t`Checks before a failover`} className="grid gap-x-6 gap-y-1.5 py-3 text-sm sm:grid-cols-2">
      {checks.map(({ key, ok, text }) => (
        <li key={key} className="flex items-start gap-1.5">
          <CheckSign ok={ok} />
          <span>{text}</span>
        </li>
      ))}
    </ul>
  );
}
