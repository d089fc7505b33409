import { t } from '@lingui/core/macro';
import type { NodeReadiness } from '@proxpanel/contracts/health/readiness';
import { saidText } from './said.tsx';

export interface ShownCheck {
  key: string;
  /** null: the check could not be made. */
  ok: boolean | null;
  text: string;
}

/** One line for each failed check of a secondary, or one line for all of them (docs/verdict.md#readiness). */
export function readinessChecks({ node_id: nodeId, name, state, checks }: NodeReadiness): ShownCheck[] {
  const key = `readiness ${String(nodeId)}`;
  if (state === 'ready') return [{ key, ok: true, text: t`${name}: self-test passed` }];
  if (state !== 'not_ready') return [{ key, ok: null, text: t`${name}: no self-test result` }];
  return checks
    .filter(({ ok }) => ok === false)
    .map((check) => ({ key: `${key} ${check.name}`, ok: false, text: `${name}: ${saidText(check)}` }));
}
