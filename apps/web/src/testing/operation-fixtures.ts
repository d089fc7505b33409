/** Test data: role changes, with the steps of both servers. */
import type { Change, ChangeStep, ChangeStepName, ShownOperation } from '@proxpanel/contracts/cluster/operations';
import { agoIso } from './node-fixtures.ts';

type Step = readonly [name: ChangeStepName, by: ChangeStep['by'], tookMs: number];

const after: readonly Step[] = [
  ['record', ['to'], 60],
  ['checkpoint', ['to'], 60],
  ['redis', ['to'], 15],
  ['announce', ['to'], 15],
];
const ofTwo: readonly Step[] = [
  ['check', ['from', 'to'], 1_700],
  ['shut', ['from'], 90],
  ['receive', ['to'], 50],
  ['grant', ['from', 'to'], 20],
  ['promote', ['to'], 100],
  ...after,
  ['follow', ['from'], 600],
];
const ofOne: readonly Step[] = [['check', ['to'], 200], ['shut', ['to'], 2_000], ['promote', ['to'], 100], ...after];

/** `present`: the step that runs now. null: all have ended. */
export function changeOf(steps: 'two servers' | 'one server', present: ChangeStepName | null): Change {
  const all = steps === 'two servers' ? ofTwo : ofOne;
  const at = present === null ? all.length : all.findIndex(([name]) => name === present);
  const isPast = (name: ChangeStepName): boolean => at > all.findIndex(([own]) => own === name);
  const doneMs = all.slice(0, at).reduce((sum, [, , tookMs]) => sum + tookMs, 0);
  return {
    state: present === null ? 'completed' : 'running',
    granted: isPast('grant') || present === null,
    started_at: agoIso(doneMs),
    took_ms: present === null ? doneMs : null,
    expected_ms: 2_900,
    writes_shut_at: steps === 'two servers' && isPast('shut') ? agoIso(210) : null,
    writes_shut_ms: steps === 'two servers' && isPast('record') ? 320 : null,
    steps: all.map(([name, by, tookMs], index) => ({
      name,
      by,
      expected_ms: tookMs,
      detail: null,
      state: index < at ? 'completed' : index === at ? 'running' : 'pending',
      started_at: index <= at ? agoIso(doneMs) : null,
      took_ms: index < at ? tookMs : null,
    })),
  };
}

/** An emergency promotion of node 2 that runs. */
export function promotion(changes: Partial<ShownOperation> = {}): ShownOperation {
  return {
    id: '5b3f5c1e-0c5b-4f0c-9c57-7a1f64f0a001',
    kind: 'emergency_promotion',
    state: 'running',
    actor: 'admin',
    reason: null,
    started_at: agoIso(2_000),
    finished_at: null,
    outcome: null,
    granted: false,
    without_arbiter: false,
    from_node_id: 1,
    to_node_id: 2,
    phases: [],
    change: { ...changeOf('one server', 'promote'), state: changes.state ?? 'running' },
    ...changes,
  };
}

/** A planned change from node 1 to node 2. */
export function switchover(present: ChangeStepName | null, changes: Partial<ShownOperation> = {}): ShownOperation {
  return promotion({
    kind: 'switchover',
    actor: 'rania',
    reason: 'UPS work',
    change: changeOf('two servers', present),
    ...(present === null ? { state: 'completed', finished_at: agoIso(60_000) } : {}),
    ...changes,
  });
}
