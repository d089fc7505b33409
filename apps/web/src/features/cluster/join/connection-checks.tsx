import { t } from '@lingui/core/macro';
import {
  connectionCheckNames,
  type ConnectionCheck,
  type ConnectionCheckName,
} from '@proxpanel/contracts/cluster/membership';
import type { ConnectionTest } from '../../../api/connection-test.ts';
import { Button } from '../../../ui/button.tsx';
import { CheckList, type Check } from '../../../ui/check-list.tsx';
import { saidText, sentenceIn } from '../said.tsx';

const titles = (): Record<ConnectionCheckName, string> => ({
  api: t`The main server answers`,
  secret: t`Cluster secret`,
  main_role: t`It is a main server`,
  panel_version: t`Panel version`,
  postgres_version: t`PostgreSQL version`,
  clock: t`Clocks agree`,
  database_port: t`PostgreSQL port`,
  redis_port: t`Redis port`,
  disk_room: t`Disk space`,
  database_limits: t`PostgreSQL settings`,
  postgres_control: t`Control of this PostgreSQL`,
});

/** Returns the state of the whole test. `passed`: every check has a good result. */
export function outcomeOf({ checks, isRunning, error }: ConnectionTest): 'running' | 'passed' | 'failed' {
  if (isRunning) return 'running';
  return error === null && checks.length === connectionCheckNames.length && checks.every(({ ok }) => ok)
    ? 'passed'
    : 'failed';
}

/**
 * One line for each check. All lines are there from the start, and each gets its result as soon as the server knows it. When
 * the test has ended, the failed checks move to the top.
 */
export function ConnectionChecks({ test }: { test: ConnectionTest }) {
  const lines = connectionCheckNames.map((name) => {
    const check = test.checks.find((one) => one.name === name);
    return check === undefined ? pendingLine(name, test) : resultLine(check, test);
  });
  const shown = test.isRunning
    ? lines
    : lines.toSorted((one, other) => Number(isFailed(other)) - Number(isFailed(one)));
  return <CheckList checks={shown} />;
}

function isFailed({ ok, pending }: Check): boolean {
  return !ok && pending === undefined;
}

function pendingLine(name: ConnectionCheckName, { checks, isRunning }: ConnectionTest): Check {
  const line = { key: name, title: titles()[name], ok: false, warning: false, detail: '' };
  if (!isRunning) return { ...line, pending: 'untested', detail: t`Not tested: another check must pass first.` };
  // The server first checks that main answers (`api`), then the secret (`secret`). The other checks need main's reply, so
  // they start after these two.
  const step = checks.some((one) => one.name === 'secret') ? null : checks.length === 0 ? 'api' : 'secret';
  return { ...line, pending: step === null || step === name ? 'running' : 'waiting' };
}

function resultLine(check: ConnectionCheck, test: ConnectionTest): Check {
  const { name, latency_ms: latencyMs } = check;
  return {
    ...check,
    key: name,
    title: titles()[name],
    detail: saidText(sentenceIn(check, 'detail')),
    fix: check.fix == null ? null : saidText(sentenceIn(check, 'fix')),
    aside: latencyMs === undefined ? null : t`${{ count: latencyMs.toFixed(1) }} ms`,
    action:
      check.ok || test.isRunning ? null : (
        <Button
          compact
          onClick={() => {
            test.runAgain(name);
          }}
        >
          {t`Try this one again`}
        </Button>
      ),
  };
}
